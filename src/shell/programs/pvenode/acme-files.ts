/** Reads and writes ACME accounts and challenge plugins under `/etc/pve/priv/acme`. */
import { readText } from '#simulator/ha/live/files.ts';
import { commitFile, commitMove } from '#simulator/pmxcfs/replicate.ts';
import { formatSections, readSections, type Section } from '#simulator/pmxcfs/section-config.ts';
import type { Process } from '../../types.ts';

type HostContext = Pick<Process, 'ctx' | 'host'>;

export interface Account {
  readonly directory: string;
  readonly location: string;
  readonly tos: string;
  readonly account: {
    readonly contact: readonly string[];
    readonly createdAt: string;
    readonly status: string;
  };
}

const FOLDER = 'priv/acme';
const PLUGINS = `${FOLDER}/plugins.cfg`;

/** The absolute path of an account file, for messages. */
export function accountPath(name: string): string {
  return `/etc/pve/${FOLDER}/${name}`;
}

function isAccount(value: unknown): value is Account {
  return typeof value === 'object' && value !== null && 'account' in value && 'location' in value;
}

export function readAccount({ ctx, host }: HostContext, name: string): Account | undefined {
  const text = readText(ctx.world, host, `${FOLDER}/${name}`);
  if (!text?.startsWith('{')) return undefined;
  const value: unknown = JSON.parse(text);
  return isAccount(value) ? value : undefined;
}

export function writeAccount({ ctx, host }: HostContext, name: string, account: Account): void {
  const text = `${JSON.stringify(account)}\n`;
  commitFile(ctx, host, `${FOLDER}/${name}`, text, text);
}

/** Renames a deactivated account's file to an unused name and returns the new path. */
export function archiveAccount({ ctx, host }: HostContext, name: string): string {
  let number = 0;
  while (readText(ctx.world, host, `${FOLDER}/_deactivated_${name}_${number}`) !== undefined) number++;
  const aside = `_deactivated_${name}_${number}`;
  commitMove(ctx, host, `${FOLDER}/${name}`, `${FOLDER}/${aside}`);
  return accountPath(aside);
}

/** Returns the configured plugins, always including `standalone`. */
export function readPlugins({ ctx, host }: HostContext): readonly Section[] {
  const written = readSections(readText(ctx.world, host, PLUGINS) ?? '');
  const standalone = { type: 'standalone', id: 'standalone', properties: {} };
  return written.some(({ id }) => id === standalone.id) ? written : [...written, standalone];
}

export function writePlugins({ ctx, host }: HostContext, plugins: readonly Section[]): void {
  const text = formatSections(plugins);
  commitFile(ctx, host, PLUGINS, text, text);
}
