/** `/etc/pve/nodes/NODE/config`: notes on a node, how it is woken, and how long its guests wait after a boot. */
import { decodeText, encodeText } from '../os/files/encoded-text.ts';
import { runningPmxcfs } from './cluster-link.ts';
import { entryAt } from './database.ts';
import type { PmxcfsWorld } from './types.ts';

/** Options of a node as written; `description` without its `#`. */
export type NodeConfig = Readonly<Record<string, string>>;

/** Its place below `/etc/pve`. */
export function nodeConfigPath(node: string): string {
  return `nodes/${node}/config`;
}

/** The options of any node, as this host has them. */
export function readNodeConfig(world: PmxcfsWorld, host: string, node = host): NodeConfig {
  const entry = entryAt(runningPmxcfs(world, host)?.pmxcfs.database, nodeConfigPath(node));
  const lines = entry?.kind === 'file' ? entry.content.split('\n') : [];
  const notes = lines.filter((line) => line.startsWith('#')).map((line) => decodeText(line.slice(1)));
  const pairs = lines.flatMap((line) => {
    const [, key, value] = /^([a-z][a-z0-9-]*):\s*(.*\S)\s*$/.exec(line) ?? [];
    return key === undefined ? [] : [[key, value ?? '']];
  });
  return { ...(notes.length > 0 ? { description: notes.join('\n') } : {}), ...Object.fromEntries(pairs) };
}

/** The file: notes as comments on top, then the options by name. */
export function formatNodeConfig({ description = '', ...options }: NodeConfig): string {
  const notes = description === '' ? [] : description.split('\n');
  const lines = Object.entries(options)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}: ${value}\n`);
  return [...notes.map((note) => `#${encodeText(note)}\n`), ...lines].join('');
}
