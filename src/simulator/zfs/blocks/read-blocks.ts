/**
 * Ordinary reads with self-healing: read one copy, fall back to the others on a checksum error, and repair the bad
 * copy.
 */

import { type BadBlock, postChecksumErrors, postDataError } from '../error-events.ts';
import { logErrors } from '../error-log.ts';
import { hasFailingDevice, readablePool, recordFailedRequests } from '../io-errors.ts';
import type { ZfsContext } from '../pool-state.ts';
import { intersectRanges, normaliseRanges, type Ranges, subtractRanges } from '../space/ranges.ts';
import type { Pool } from '../types.ts';
import { changeLeaves, leavesOf, liveTopLevels, poolLeaves } from '../vdev/tree.ts';
import type { LeafVdev, Range, TopLevel } from '../vdev/types.ts';
import { repairLeaf } from './damage.ts';
import { toErrorLogEntries } from './owners.ts';
import { damagedBlocks, isReadable, leafRange, lostBlocks, stripeWidthOf } from './readable.ts';
import type { BlockRun, Dva } from './types.ts';

interface LeafErrors {
  readonly mended: Range[];
  readonly blocks: BadBlock[];
  errors: number;
}

/** Splits `count` blocks into `among` equal slices and returns `turns` of them from slice `number`, wrapping around. */
function slicesOf(count: number, number: number, turns: number, among: number): Ranges {
  const at = (turn: number) => Math.ceil((count * turn) / among);
  const end = at(number + turns);
  return normaliseRanges([
    { from: at(number), to: Math.min(end, count) },
    { from: 0, to: Math.max(0, end - count) },
  ]);
}

/**
 * The blocks of a run that are read from leaf `number`. Mirror members share the reads; parity is not read normally.
 */
function blocksReadFrom({ vdev }: TopLevel, number: number, { count }: BlockRun): Ranges {
  const among = leavesOf(vdev).length;
  if (!('parity' in vdev)) return slicesOf(count, number, 1, among);
  return subtractRanges([{ from: 0, to: count }], slicesOf(count, number, vdev.parity, among));
}

/** The leaves on which the read finds repairable corruption, with the affected blocks. */
function corruptLeaves(
  top: TopLevel,
  run: BlockRun,
  dva: Dva,
  lost: Ranges,
): (readonly [LeafVdev, Ranges])[] {
  const spread = stripeWidthOf(top.vdev);
  return leavesOf(top.vdev).flatMap((leaf, number): [LeafVdev, Ranges][] => {
    if (!isReadable(leaf) || leaf.damaged.length === 0) return [];
    const wrong = subtractRanges(damagedBlocks(leaf, spread, run, dva), lost);
    const bad = intersectRanges(wrong, blocksReadFrom(top, number, run));
    return bad.length > 0 ? [[leaf, bad]] : [];
  });
}

function recordError(
  hits: Map<string, LeafErrors>,
  leaf: LeafVdev,
  bad: BadBlock,
  mended: readonly Range[],
  errors: number,
): void {
  const hit = hits.get(leaf.guid) ?? { mended: [], blocks: [], errors: 0 };
  hit.mended.push(...mended);
  if (errors > 0) hit.blocks.push(bad);
  hit.errors += errors;
  hits.set(leaf.guid, hit);
}

/** The number of attempts to read a lost block. Each counts as an error on every readable leaf. */
const TRIES = 2;

export interface ReadResult {
  /** The number, within its object, of the first block that could not be read. */
  readonly failedBlock?: number;
  /** GUIDs of the leaves that returned corrupt data. */
  readonly wrongLeaves: readonly string[];
}

/**
 * Reads the runs in order, up to the first lost block. Prefetching repairs errors without counting them (speculative
 * reads), so at most one repaired error is counted per leaf and run.
 */
export function readRuns(ctx: ZfsContext, host: string, pool: Pool, runs: readonly BlockRun[]): ReadResult {
  const { hits, failed } = findReadErrors(readablePool(ctx.world, host, pool), runs);
  if (hasFailingDevice(ctx.world, host, pool, 'read'))
    recordFailedRequests(ctx, host, pool, runs, { type: 'read', isScrub: false });
  postChecksumErrors(ctx, host, pool, hits, 'read');
  repairAndCount(pool, hits);
  if (!failed) return { wrongLeaves: [...hits.keys()] };
  postDataError(ctx, host, pool, failed, false);
  const { run, block } = failed;
  logErrors(pool, toErrorLogEntries(pool, [{ run, blocks: [{ from: block, to: block + 1 }] }]).blocks);
  return { failedBlock: run.first + block, wrongLeaves: [...hits.keys()] };
}

interface ReadErrors {
  readonly hits: ReadonlyMap<string, LeafErrors>;
  /** The first block that is lost: the read ends there. */
  readonly failed?: BadBlock;
}

/** Finds the errors that reading these runs encounters, by leaf GUID. */
function findReadErrors(pool: Pool, runs: readonly BlockRun[]): ReadErrors {
  const hits = new Map<string, LeafErrors>();
  const tops = new Map(liveTopLevels(pool).map((top) => [top.id, top]));
  for (const run of runs) {
    const lost = lostBlocks(pool, run);
    const dva = run.dvas[0];
    const top = dva && tops.get(dva.vdev);
    if (!dva || !top) continue;
    for (const [index, [leaf, bad]] of corruptLeaves(top, run, dva, lost).entries()) {
      const places = bad.map((blocks) => leafRange(stripeWidthOf(top.vdev), dva, blocks));
      // After the first corrupt mirror member, the others are found by prefetching and not counted.
      const errors = index === 0 || 'parity' in top.vdev ? 1 : 0;
      recordError(hits, leaf, { run, dva, block: bad[0]?.from ?? 0 }, places, errors);
    }
    const [gone] = lost;
    if (!gone) continue;
    const failed = { run, dva, block: gone.from };
    for (const leaf of leavesOf(top.vdev).filter(isReadable)) recordError(hits, leaf, failed, [], TRIES);
    return { hits, failed };
  }
  return { hits };
}

function repairAndCount(pool: Pool, hits: ReadonlyMap<string, LeafErrors>): void {
  if (hits.size === 0) return;
  changeLeaves(pool, (leaf) => {
    const hit = hits.get(leaf.guid);
    if (!hit) return leaf;
    const errors = { ...leaf.errors, checksum: leaf.errors.checksum + hit.errors };
    return { ...repairLeaf(leaf, hit.mended), errors };
  });
}

/** A mirror alternates between its members in chunks of this size (`vdev_mirror_shift`). */
const MIRROR_CHUNK_BYTES = 2 ** 21;

function* metadataRuns(pool: Pool): Generator<BlockRun> {
  yield* pool.content.tables;
  for (const { head } of Object.values(pool.content.datasets)) yield* head.metadata;
}

/** The leaves that serve a single read without prefetching. */
function leavesForSingleRead(top: TopLevel, { offset }: Dva): readonly LeafVdev[] {
  const leaves = leavesOf(top.vdev).filter(isReadable);
  const turn = Math.floor(offset / MIRROR_CHUNK_BYTES) % Math.max(1, leaves.length);
  return stripeWidthOf(top.vdev) > 1 ? leaves : leaves.slice(turn, turn + 1);
}

/** Reads the pool and dataset metadata as an import does. Every corrupt block counts as an error. */
export function readForImport(ctx: ZfsContext, host: string, pool: Pool): void {
  if (!poolLeaves(pool).some(({ damaged }) => damaged.length > 0)) return;
  const hits = new Map<string, LeafErrors>();
  const tops = new Map(liveTopLevels(pool).map((top) => [top.id, top]));
  for (const run of metadataRuns(pool)) {
    const dva = run.dvas[0];
    const top = dva && tops.get(dva.vdev);
    if (!dva || !top) continue;
    const spread = stripeWidthOf(top.vdev);
    for (const leaf of leavesForSingleRead(top, dva)) {
      for (const { from, to } of subtractRanges(damagedBlocks(leaf, spread, run, dva), lostBlocks(pool, run)))
        for (let block = from; block < to; block++)
          recordError(
            hits,
            leaf,
            { run, dva, block },
            [leafRange(spread, dva, { from: block, to: block + 1 })],
            1,
          );
    }
  }
  postChecksumErrors(ctx, host, pool, hits, 'import');
  repairAndCount(pool, hits);
}
