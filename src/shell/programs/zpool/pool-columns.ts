/** Parses the property lists of `zpool list -o` and `zpool get` into columns. */
import { isUserProperty } from '#simulator/zfs/dataset-properties.ts';
import { featuresOf } from '#simulator/zfs/features.ts';
import { findPoolProperty, poolProperties } from '#simulator/zfs/pool-properties.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { SourcedValue } from '#simulator/zfs/views/plain-value.ts';
import { nonNativePoolValue, poolUserProperties, poolValue } from '#simulator/zfs/views/pool-values.ts';
import { type Column, customColumn, nativeColumn } from '../openzfs/columns.ts';
import type { Invocation } from '../openzfs/invocation.ts';

/** The width of the `health` column. The property is numeric internally, but is shown as a word such as `ONLINE`. */
const HEALTH_WIDTH = 8;

function poolColumn(name: string): Column | undefined {
  const known = findPoolProperty(name);
  if (known === undefined) {
    return name.startsWith('feature@') || name.startsWith('unsupported@') || isUserProperty(name)
      ? customColumn(name)
      : undefined;
  }
  const column = nativeColumn(known);
  return known.name === 'health' ? { ...column, width: HEALTH_WIDTH } : column;
}

/** Parses a comma-separated property list. Returns undefined for `all`. An invalid property ends the command. */
export function readPoolColumns(call: Invocation, list: string): readonly Column[] | undefined {
  if (list === 'all') return undefined;
  if (list === '') call.usage('bad property list: no properties specified');
  return list.split(',').map((name) => {
    if (name === '') call.usage('bad property list: empty property name');
    return poolColumn(name) ?? call.usage(`bad property list: invalid property '${name}'`);
  });
}

/** Expands `all`: native properties, feature flags and user properties. */
export function allPoolColumns(
  { ctx, host }: Pick<Invocation, 'ctx' | 'host'>,
  pools: readonly Pool[],
): readonly Column[] {
  const native = poolProperties.filter(({ isHidden }) => isHidden !== true);
  const features = featuresOf(ctx.world.zfs[host]?.version ?? '2.4').map(({ name }) => `feature@${name}`);
  const own = new Set(pools.flatMap(poolUserProperties));
  return [...native.map(({ name }) => name), ...features, ...own].flatMap((name) => poolColumn(name) ?? []);
}

export function poolColumnValue(pool: Pool, { name }: Pick<Column, 'name'>): SourcedValue | undefined {
  const known = findPoolProperty(name);
  return known ? poolValue(pool, known) : nonNativePoolValue(pool, name);
}
