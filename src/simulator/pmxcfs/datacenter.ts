/** Reads `/etc/pve/datacenter.cfg`. */
import { memoize } from '../kernel/memoize.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import type { PmxcfsWorld } from './types.ts';

type Settings = Readonly<Record<string, string>>;

const parse = memoize(
  (text): Settings =>
    Object.fromEntries(
      [...text.matchAll(/^([\w-]+):(.*)$/gm)].map(([, key = '', value = '']) => [key, value.trim()]),
    ),
);

/** The settings in this host's copy of the file, by key. */
export function datacenterConfig(world: PmxcfsWorld, host: string): Settings {
  return parse(entryAt(runningPmxcfs(world, host)?.pmxcfs.database, 'datacenter.cfg')?.content ?? '');
}
