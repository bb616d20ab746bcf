/** Reads and formats `/etc/pve/nodes/NODE/config`: a node's description, wake-on-LAN setting and guest start delay. */
import { decodeText, encodeText } from '../os/files/encoded-text.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import type { PmxcfsWorld } from './types.ts';

/** A node's options as unparsed strings. `description` holds the file's comment lines without their `#`. */
export type NodeConfig = Readonly<Record<string, string>>;

/** The file's path, relative to `/etc/pve`. */
export function nodeConfigPath(node: string): string {
  return `nodes/${node}/config`;
}

/** Reads a node's options from this host's copy of the file. */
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

/** Formats the file: the description as comments, then the options sorted by name. */
export function formatNodeConfig({ description = '', ...options }: NodeConfig): string {
  const notes = description === '' ? [] : description.split('\n');
  const lines = Object.entries(options)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}: ${value}\n`);
  return [...notes.map((note) => `#${encodeText(note)}\n`), ...lines].join('');
}
