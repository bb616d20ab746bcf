/** Reads `zpool status` for the pool tool, which gives advice only on a pool that was read whole and is healthy. */
import { COMMON_SIZES } from '../course/models/expansion/disk-sizes.ts';
import { ASHIFT } from '../course/models/expansion/levels.ts';
import { EXAMPLE, MAX_DISKS } from '../course/models/expansion/own-pool.ts';
import { isPlainName, NEW, type RealNames } from '../course/models/expansion/real-names.ts';
import { diskSizeRange } from '../course/models/pool-design/design.ts';
import { sizeProblem } from '../course/models/pool-design/handover.ts';
import { byPurpose, purposeProperty } from '../course/models/pool-design/purpose.ts';
import { MAX_USED } from '../course/models/pool-design/rows.ts';
import type { PoolSetup } from '../course/models/pool-design/setup.ts';
import { parsePaste } from './parse/parse.ts';
import type { Paste, PastedPool } from './parse/paste.ts';
import { layoutOf } from './vdev-layout.ts';

export interface ReadPool {
  /** A disk whose size the text does not show has the size 0. */
  readonly setup: PoolSetup;
  readonly names: RealNames;
}

export interface PoolProblem {
  readonly problem:
    | 'unhealthy'
    | 'busy'
    | 'checkpoint'
    | 'incomplete'
    | 'flat'
    | 'damaged'
    | 'too-large'
    | 'dedup';
  /** The line at which the text is damaged. */
  readonly line?: number;
}

export type PoolReading = (ReadPool | PoolProblem) & { readonly label: string };

/** The lines of the pool's `zpool status`, from `pool:` to `errors:`. Undefined if one of the two is missing. */
function statusOf(lines: readonly string[], { name, line }: PastedPool) {
  const starts = lines.flatMap((text, at) => (text.split('pool:')[1]?.trim() === name ? at : []));
  // The pool's line is that of its last output, which may be `zpool list`.
  const start = starts.findLast((at) => at < line) ?? starts[0];
  if (start === undefined) return undefined;
  const end = lines.findIndex((text, at) => at > start && /\b(?:pool|errors):/.test(text));
  if (!lines[end]?.includes('errors:')) return undefined;
  return { from: start + 1, to: end + 1, text: lines.slice(start, end).join('\n') };
}

function isUnhealthy({ unhealthy }: Paste, pool: PastedPool): boolean {
  const isReported = [...unhealthy.values()].some(
    ({ subject, host }) => subject === pool.name && host === pool.host,
  );
  const hasTrouble = pool.isResilvering || pool.hasErrors || pool.hasDamagedData;
  return isReported || pool.state !== 'ONLINE' || Boolean(hasTrouble);
}

/** `zpool list` rounds a size to three digits, so one within 1 % of a size that shops sell is that size. */
function soldSize(bytes: number | undefined): number {
  if (bytes === undefined || bytes < diskSizeRange.minimum || bytes > diskSizeRange.maximum) return 0;
  return COMMON_SIZES.find((size) => Math.abs(size / bytes - 1) < 0.01) ?? Math.round(bytes);
}

function convert(pool: PastedPool, status: string): ReadPool {
  const numbers = [...status.matchAll(/\b(?:mirror|raidz\d?|draid\S+)-(\d+)\s+ONLINE/g)].map(([, id]) => id);
  const vdevs = pool.vdevs
    .map((vdev) => ({
      ...purposeProperty({ purpose: vdev.class === 'dedup' ? 'special' : vdev.class }),
      vdev,
      id: (vdev.type !== 'disk' && numbers.shift()) || NEW,
    }))
    // A dRAID's distributed spares are listed like disks.
    .filter(({ vdev }) => !/^draid\d-\d+-\d+$/.test(vdev.disks[0]?.name ?? ''))
    .sort(byPurpose);
  const disks = vdevs.flatMap(({ vdev }) => vdev.disks);
  return {
    setup: {
      rack: disks.map(({ sizeBytes }) => soldSize(sizeBytes)),
      vdevs: vdevs.map(({ vdev, id: _, ...purpose }) => ({
        ...purpose,
        layout: layoutOf(vdev),
        disks: vdev.disks.map((disk) => disks.indexOf(disk)),
      })),
      ashift: ASHIFT,
      used: Math.min(MAX_USED, pool.usedPercent ?? EXAMPLE.used),
    },
    names: { pool: pool.name, disks: disks.map(({ name }) => name), vdevs: vdevs.map(({ id }) => id) },
  };
}

function readPool(paste: Paste, pool: PastedPool, lines: readonly string[]): ReadPool | PoolProblem {
  if (isUnhealthy(paste, pool)) return { problem: 'unhealthy' };
  const status = statusOf(lines, pool);
  if (!status) return { problem: 'incomplete' };
  const flaw = paste.flaws.find(({ line }) => line >= status.from && line <= status.to);
  if (flaw) return { problem: flaw.kind === 'flat' ? 'flat' : 'damaged', line: flaw.line };
  if (/\b(?:remove|expand): .*in progress/.test(status.text)) return { problem: 'busy' };
  if (/\bcheckpoint: /.test(status.text)) return { problem: 'checkpoint' };
  if (pool.vdevs.some((vdev) => vdev.class === 'dedup')) return { problem: 'dedup' };
  const read = convert(pool, status.text);
  const problem = sizeProblem(read.setup, MAX_DISKS);
  if (problem === 'too-large') return { problem };
  const names = [read.names.pool, ...read.names.disks];
  const isSound = !problem && names.every(isPlainName) && new Set(read.names.disks).size === names.length - 1;
  return isSound ? read : { problem: 'damaged', line: status.from };
}

/** Every pool in the text. `zpool list -v` adds the sizes of the disks and the fill level. */
export function readPools(text: string): PoolReading[] | 'too-long' {
  const parsed = parsePaste(text);
  if (!parsed.ok) return parsed.refusal === 'bytes' ? 'too-long' : [];
  const lines = text.split(/\r*\n|\r/);
  return [...parsed.paste.pools.values()].map((pool) => ({
    label: pool.host ? `${pool.name} (${pool.host})` : pool.name,
    ...readPool(parsed.paste, pool, lines),
  }));
}
