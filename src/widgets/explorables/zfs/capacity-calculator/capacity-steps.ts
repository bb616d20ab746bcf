/** The steps from the disks' nominal size to the amount of data that fits, each with its calculation. */

import {
  type Capacity,
  capacityOf,
  effectiveBytes,
  type MeasuredVdev,
} from '#course/models/capacity-calculator/capacity.ts';
import { blockBytes, type Design } from '#course/models/pool-setup/design.ts';
import { isData } from '#course/models/pool-setup/purpose.ts';
import { poolSpace } from '#simulator/zfs/space/pool-space.ts';
import { binaryText, type Lang, zfsSizeText } from '../../../authoring.ts';
import { sizeText } from '../pool-setup/size-notation.ts';
import { capacityTexts } from './texts.ts';

type TotalKey = 'disks' | 'listed' | 'usable';
/**
 * `smallest` limits each disk to the size of the smallest in its vdev, `deflate` applies the vdevs' deflate ratios,
 * `log` subtracts the embedded log and `slop` the space that ZFS reserves. `blocks` corrects for the block size.
 */
type ChangeKey =
  | 'partitions'
  | 'smallest'
  | 'leaves'
  | 'vdevs'
  | 'metaslabs'
  | 'deflate'
  | 'log'
  | 'slop'
  | 'blocks'
  | 'compression';

export interface CapacityStep {
  readonly key: TotalKey | ChangeKey;
  readonly label: string;
  /** The calculation; empty if the label is explanation enough. */
  readonly how: string;
  /** The total so far, or the signed change to it. */
  readonly bytes: number;
  readonly isTotal: boolean;
}

/** The maximum number of terms shown. Further ones are replaced by an ellipsis. */
const MAX_SHOWN_TERMS = 3;

/** Writes a sum with equal terms grouped: `6 × 4 TB`, `2 × 3 + 4`. */
function groupedSum(values: readonly string[]): string {
  const counted = new Map<string, number>();
  for (const value of values) counted.set(value, (counted.get(value) ?? 0) + 1);
  const terms = [...counted].map(([value, count]) => (count > 1 ? `${count} × ${value}` : value));
  return [...terms.slice(0, MAX_SHOWN_TERMS), ...(terms.length > MAX_SHOWN_TERMS ? ['…'] : [])].join(' + ');
}

function total(vdevs: readonly MeasuredVdev[], bytes: (vdev: MeasuredVdev) => number): number {
  return vdevs.reduce((sum, vdev) => sum + bytes(vdev), 0);
}

/** Returns the labels and formulas of the steps, omitting those that change nothing. */
export function capacityStepsOf(lang: Lang, design: Design, capacity: Capacity): readonly CapacityStep[] {
  const text = capacityTexts(lang);
  const { vdevs, space } = capacity;
  const sizes = design.vdevs
    .filter(isData)
    .flatMap(({ disks }) => disks.map((slot) => sizeText(lang, design.rack[slot] ?? 0)));
  const nominal = total(vdevs, (vdev) => vdev.diskBytes);
  const partitions = total(vdevs, (vdev) => vdev.partitionBytes);
  const counted = total(vdevs, (vdev) => vdev.disks * vdev.memberBytes);
  const leaves = total(vdevs, (vdev) => vdev.disks * vdev.leafBytes);
  const topLevel = total(vdevs, (vdev) => vdev.topLevelBytes);
  const top = isNegligible(leaves - topLevel, vdevs.length) ? leaves : topLevel;
  // A special vdev counts in the pool's SIZE and embedded log, but these steps follow the data vdevs.
  const { sizeBytes, embeddedLogBytes } = poolSpace(vdevs);
  const uncompressed = effectiveBytes(capacityOf({ ...design, ratio: 1 }));
  const usable = effectiveBytes(capacity);
  const perDisk = (bytes: number) => text('step.perDisk', { lost: binaryText(bytes / sizes.length, lang) });
  const metaslabs = vdevs.map(
    (vdev) => `${vdev.metaslabs.count} × ${binaryText(vdev.metaslabs.bytes, lang)}`,
  );
  const ratios = [...new Set(vdevs.map((vdev) => `× ${vdev.deflateRatio}/512`))].join(', ');
  const values = { size: binaryText(blockBytes(design), lang), ratio: design.ratio.toLocaleString(lang) };
  const sum = (key: CapacityStep['key'], bytes: number, how = ''): CapacityStep => {
    return { key, bytes, how, label: text(`step.${key}`, values), isTotal: true };
  };
  const change = (key: ChangeKey, bytes: number, how = ''): CapacityStep[] =>
    bytes === 0 ? [] : [{ ...sum(key, bytes, how), isTotal: false }];
  const listed = text('step.listed.how', { listed: zfsSizeText(space.usableBytes) });
  const forData = [
    ...change('blocks', uncompressed - space.usableBytes, text('step.blocks.how')),
    ...change('compression', usable - uncompressed, text('step.compression.how')),
  ];
  return [
    sum('disks', nominal, groupedSum(sizes)),
    ...change('partitions', partitions - nominal, perDisk(nominal - partitions)),
    ...change('smallest', counted - partitions),
    ...change('leaves', leaves - counted, perDisk(counted - leaves)),
    ...change('vdevs', top - leaves),
    ...change('metaslabs', sizeBytes - top, groupedSum(metaslabs)),
    ...change('deflate', space.blockBytes + embeddedLogBytes - sizeBytes, ratios),
    ...change('log', -embeddedLogBytes, text('step.log.how')),
    ...change('slop', -space.slopBytes, text('step.slop.how')),
    ...(forData.length > 0 ? [sum('listed', space.usableBytes, listed), ...forData] : []),
    sum('usable', usable, forData.length > 0 ? '' : listed),
  ];
}

/** Whether a loss is below 1 MiB per vdev. That is only rounding to whole sectors, which is not shown as a step. */
function isNegligible(bytes: number, vdevs: number): boolean {
  return bytes < vdevs * 2 ** 20;
}
