/** Finds a pool's ashift and feature flags in the output of `zpool status`, `zpool get`, `zpool upgrade` and `zdb`. */

import { ashiftRange } from '#course/models/pool-setup/design.ts';
import { FEATURES, type Feature, type PoolFacts } from '#course/models/pool-setup/pool-facts.ts';
import type { Line } from '../parse/line.ts';

const isAshift = (value: number): boolean =>
  Number.isInteger(value) && value >= ashiftRange.minimum && value <= ashiftRange.maximum;

/** The value in a row of `zpool get`, such as `tank ashift 12 local`. */
function propertyOf(lines: readonly Line[], pool: string, property: string): string | undefined {
  const start = `${pool} ${property} `;
  return lines
    .findLast(({ text }) => text.startsWith(start))
    ?.text.slice(start.length)
    .split(' ')[0];
}

export interface BlockSizeNote {
  /** The ashift in use, and the one that would suit the disk. */
  readonly configured: number;
  readonly native: number;
}

/** The notes `block size: 512B configured, 4096B native`, by the disk's name. */
export function blockSizeNotes(status: readonly Line[]): Map<string, BlockSizeNote> {
  const notes = status.flatMap(({ text }) => {
    // A narrow terminal cuts off the second size, which is 4 KiB on nearly all disks.
    const [, name, bytes, nativeBytes = 4096] =
      /^(.+?) ONLINE .* block size: (\d+)B(?: configured, (\d+)B)?/.exec(text) ?? [];
    const [configured, native] = [Math.log2(Number(bytes)), Math.log2(Number(nativeBytes))];
    return name && isAshift(configured) && isAshift(native) ? [[name, { configured, native }] as const] : [];
  });
  return new Map(notes);
}

/** The pool's property `ashift`, with which its vdevs were created. Undefined if it is 0, which leaves that to the disks. */
export function ashiftProperty(lines: readonly Line[], pool: string): number | undefined {
  const ashift = Number(propertyOf(lines, pool, 'ashift'));
  return isAshift(ashift) ? ashift : undefined;
}

/** The ashift of each top-level vdev from `zdb` output. Output that names no pool counts only if there is just one. */
export function dumpedAshifts(lines: readonly Line[], pool: string, isOnlyPool: boolean): number[] {
  let isOwn = isOnlyPool;
  return lines.flatMap(({ text, command }) => {
    const named = /^name: '(.+)'$/.exec(text)?.[1];
    if (command?.includes('zdb')) isOwn = isOnlyPool || command.split(/[\s;|]+/).includes(pool);
    if (named) isOwn = named === pool;
    const ashift = Number(/^ashift: (\d+)$/.exec(text)?.[1]);
    return isOwn && isAshift(ashift) ? ashift : [];
  });
}

/** The features that `zpool upgrade` lists as not enabled in the pool. Undefined if the text lacks that output. */
function upgradableFeatures(lines: readonly Line[], pool: string): string[] | undefined {
  if (lines.some(({ text }) => text.startsWith('Every feature flags pool has all supported'))) return [];
  const table = lines.findLastIndex(({ text }) => text === 'POOL FEATURE');
  const start = lines.findIndex(({ text }, at) => table >= 0 && at > table && text === pool);
  if (start < 0) return undefined;
  const below = lines.slice(start + 1);
  const end = below.findIndex(({ indent }) => indent <= (lines[start]?.indent ?? 0));
  // Without indentation, the features cannot be told from the next pool.
  return end === 0 ? undefined : below.slice(0, end < 0 ? undefined : end).map(({ text }) => text);
}

/** `status` has the lines of the pool's `zpool status`. */
export function featuresOf(
  lines: readonly Line[],
  status: readonly Line[],
  pool: string,
): Pick<PoolFacts, 'enabled' | 'disabled'> {
  const upgradable = upgradableFeatures(lines, pool);
  const isLimited = !['off', undefined].includes(propertyOf(lines, pool, 'compatibility'));
  // `zpool status` prints only its most urgent note, so only a status without any shows that no feature is missing.
  const isUpToDate =
    status.length > 0 && !isLimited && !status.some(({ text }) => text.startsWith('status:'));
  const isEnabled = (feature: Feature): boolean | undefined => {
    const value = propertyOf(lines, pool, `feature@${feature}`);
    if (value && /^(?:enabled|active|disabled)$/.test(value)) return value !== 'disabled';
    if (upgradable?.includes(feature)) return false;
    // A release without RAIDZ expansion does not report that feature as missing either, so its state stays unknown.
    return feature !== 'raidz_expansion' && (upgradable || isUpToDate) ? true : undefined;
  };
  return {
    enabled: FEATURES.filter((feature) => isEnabled(feature) === true),
    disabled: FEATURES.filter((feature) => isEnabled(feature) === false),
  };
}
