/** Reads `zpool status` and `zpool list` for the pool tool, which gives advice only on a pool that was read whole and is healthy. */
import { MAX_DISKS, type OwnPool } from '#course/models/expand-pool/own-pool.ts';
import { isPlainName, type RealNames } from '#course/models/expand-pool/real-names.ts';
import { isData, isEssential } from '#course/models/pool-setup/purpose.ts';
import { sizeRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import { LIMITS } from './limits.ts';
import { linesOf, splitRows } from './parse/lines.ts';
import { parsePaste } from './parse/parse.ts';
import type { Paste } from './parse/paste.ts';
import { type BootSign, bootSignOf, showsBooting } from './pool-text/boot-signs.ts';
import { ROUNDING } from './pool-text/disk-sizes.ts';
import { faultsOf, isUnhealthy, type PoolFaults } from './pool-text/faults.ts';
import { type NodeText, nodeTexts } from './pool-text/node-texts.ts';
import { type PoolOutput, poolOutputs } from './pool-text/outputs.ts';
import { setupOfShown } from './pool-text/setup.ts';
import { type ShownPool, type ShownVdev, shownPool } from './pool-text/shown-pool.ts';

export interface ReadPool {
  /** A disk whose size the text does not show has the size 0. `setupOfShown` takes the reader's answers. */
  readonly setup: OwnPool;
  readonly shown: ShownPool;
  readonly names: RealNames;
}

export interface PoolProblem {
  readonly problem:
    | 'unhealthy'
    | 'busy'
    | 'checkpoint'
    | 'incomplete'
    | 'conflict'
    | 'flat'
    | 'damaged'
    | 'odd-name'
    | 'too-large'
    | 'dedup';
  /** The line at which the text is damaged. */
  readonly line?: number;
  /** Set for an unhealthy pool. */
  readonly faults?: PoolFaults;
}

export type PoolReading = (ReadPool | PoolProblem) & {
  readonly name: string;
  /** The node that printed it, if a prompt shows that. */
  readonly host: string | undefined;
  readonly label: string;
  /** The line at which its output begins, which tells pools of one label apart. */
  readonly start: number;
  readonly bootSign: BootSign;
};

/** The indexes of the vdevs whose disk size the text does not show. `rack` has 0 for such a disk. */
export const unsizedVdevs = ({ setup: { rack, vdevs } }: ReadPool): number[] =>
  vdevs.flatMap(({ disks }, at) => (disks.some((slot) => rack[slot] === 0) ? at : []));

/** Whether the rows of `zpool list -v` add up. The output has no last line that would show a cut. */
function isWholeList({ pool, vdevs }: ShownPool): boolean {
  const isCovered = (bytes: number, parts: readonly (number | undefined)[]): boolean =>
    parts.reduce<number>((sum, part = 0) => sum + part, 0) >= bytes * (1 - ROUNDING);
  const hasAllDisks = ({ layout, rawBytes = 0, disks }: ShownVdev): boolean =>
    !sizeRefusal(layout, disks.length) &&
    (layout.type !== 'raidz' ||
      !disks[0]?.sizeBytes ||
      isCovered(
        rawBytes,
        disks.map(({ sizeBytes }) => sizeBytes),
      ));
  const sizes = vdevs.filter(isEssential).map(({ rawBytes }) => rawBytes);
  return !!pool?.sizeBytes && isCovered(pool.sizeBytes, sizes) && vdevs.every(hasAllDisks);
}

/** What stands against the pool in its `zpool status`. */
function statusProblem({ flaws }: Paste, { status, isCut }: PoolOutput): PoolProblem | undefined {
  const [from, to] = [status[0]?.number ?? 0, status.at(-1)?.number ?? 0];
  // An unreadable line explains why rows are missing.
  const flaw = flaws.find(({ line, kind }) => line >= from && line <= to && (!isCut || kind === 'unclear'));
  if (flaw) return { problem: flaw.kind === 'flat' ? 'flat' : 'damaged', line: flaw.line };
  if (isCut) return { problem: 'incomplete' };
  if (status.some(({ text }) => /^(?:remove|expand): .*in progress/.test(text))) return { problem: 'busy' };
  return status.some(({ text }) => text.startsWith('checkpoint: ')) ? { problem: 'checkpoint' } : undefined;
}

function readPool(paste: Paste, output: PoolOutput): ReadPool | PoolProblem {
  const { pool, status } = output;
  if (output.parts.some((part) => isUnhealthy(paste, part)))
    return { problem: 'unhealthy', faults: faultsOf(paste, output) };
  const problem = statusProblem(paste, output);
  if (problem) return problem;
  if (pool.vdevs.some((vdev) => vdev.class === 'dedup')) return { problem: 'dedup' };
  if (pool.vdevs.flatMap(({ disks }) => disks).length > 2 * MAX_DISKS) return { problem: 'too-large' };
  const shown = shownPool(pool, output);
  const disks = shown.vdevs.flatMap((vdev) => vdev.disks.map(({ name }) => name));
  if (disks.length > MAX_DISKS) return { problem: 'too-large' };
  if (status.length === 0 && !isWholeList(shown)) return { problem: 'incomplete' };
  if (output.hasConflict) return { problem: 'conflict' };
  if (shown.pool?.hasCheckpoint) return { problem: 'checkpoint' };
  const isSound =
    shown.vdevs.some(isData) &&
    shown.vdevs.every((vdev) => !sizeRefusal(vdev.layout, vdev.disks.length)) &&
    new Set(disks).size === disks.length;
  if (!isSound) return { problem: 'damaged', line: status[0]?.number ?? pool.line };
  if (![pool.name, ...disks].every(isPlainName)) return { problem: 'odd-name' };
  const names = { pool: pool.name, disks, vdevs: shown.vdevs.map(({ id }) => id) };
  return {
    shown,
    setup: setupOfShown(shown),
    names: showsBooting(output.all, pool.name) ? { ...names, mayBoot: true } : names,
  };
}

function readNode({ text, offset }: NodeText): PoolReading[] {
  const parsed = parsePaste(text);
  if (!parsed.ok) return [];
  return poolOutputs(parsed.paste, linesOf(splitRows(text))).map((output) => {
    const { name, host, line } = output.pool;
    const read = readPool(parsed.paste, output);
    return {
      ...read,
      ...('problem' in read && read.line !== undefined && { line: offset + read.line }),
      name,
      host,
      label: host ? `${name} (${host})` : name,
      start: offset + (output.status[0]?.number ?? line),
      bootSign: bootSignOf(output.pool, output.all),
    };
  });
}

/** Every pool in the text. */
export function readPools(text: string): PoolReading[] | 'too-long' {
  return text.length > LIMITS.bytes ? 'too-long' : nodeTexts(text).flatMap(readNode);
}
