/** Reads `/etc/pve/datacenter.cfg`. */
import { memoize } from '../kernel/memoize.ts';
import { valueError } from '../settings/check.ts';
import { DATACENTER_OPTIONS } from '../settings/datacenter-options.ts';
import { ownEntry, type Schema } from '../settings/property-string.ts';
import { normaliseBoolean } from '../settings/values.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { entryAt } from './database.ts';
import type { PmxcfsWorld } from './types.ts';

type Settings = Readonly<Record<string, string>>;

/** Parses the file. A line with an invalid value is dropped whole, with a warning (`parse_config`). */
export const parseDatacenterConfig = memoize((text) => {
  const warnings: string[] = [];
  const pairs = [...text.matchAll(/^[ \t]*([\w-]+):(.*)$/gm)].flatMap(([, key = '', written = '']) => {
    const schema = ownEntry<Schema>(DATACENTER_OPTIONS, key);
    const value = schema?.type === 'boolean' ? normaliseBoolean(written.trim()) : written.trim();
    const error = schema && valueError(schema, value, key);
    if (error === undefined) return [[key, value]];
    warnings.push(`parse error in '/etc/pve/datacenter.cfg' - '${key}': ${error}`);
    return [];
  });
  const settings: Settings = Object.fromEntries(pairs);
  return { settings, warnings };
});

/** The settings in this host's copy of the file, by key. */
export function datacenterConfig(world: PmxcfsWorld, host: string): Settings {
  const entry = entryAt(runningPmxcfs(world, host)?.pmxcfs.database, 'datacenter.cfg');
  return parseDatacenterConfig(entry?.content ?? '').settings;
}
