/** The steps from the disks' nominal size to the space that datasets can use, each with its calculation. */

import type { Capacity, MeasuredVdev } from '../../../../course/models/pool-design/capacity.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { poolSpace } from '../../../../simulator/zfs/space/pool-space.ts';
import { binaryText, decimalText } from '../../../ui/text/byte-text.ts';
import { zfsSizeText } from '../../../ui/text/zfs-size-text.ts';
import { builderTexts } from './texts.ts';

/**
 * The steps in order. `smallest` limits each disk to the size of the smallest in its vdev, `deflate` applies the
 * vdevs' deflate ratios, `log` subtracts the embedded log and `slop` the space that ZFS reserves.
 */
type StepKey =
  | 'disks'
  | 'partitions'
  | 'smallest'
  | 'leaves'
  | 'vdevs'
  | 'metaslabs'
  | 'deflate'
  | 'log'
  | 'slop'
  | 'usable';

export interface CapacityStep {
  readonly key: StepKey;
  readonly label: string;
  /** The calculation; empty if the label is explanation enough. */
  readonly how: string;
  readonly bytes: number;
  readonly isResult: boolean;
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
export function capacityStepsOf(
  lang: Lang,
  { vdevs, space }: Capacity,
  diskSizes: readonly number[],
): readonly CapacityStep[] {
  const text = builderTexts(lang);
  const nominalBytes = total(vdevs, (vdev) => vdev.diskBytes);
  const partitions = total(vdevs, (vdev) => vdev.partitionBytes);
  const counted = total(vdevs, (vdev) => vdev.disks * vdev.memberBytes);
  const leaves = total(vdevs, (vdev) => vdev.disks * vdev.leafBytes);
  const top = total(vdevs, (vdev) => vdev.topLevelBytes);
  // A special vdev counts in the pool's SIZE and embedded log, but these steps follow the data vdevs.
  const { sizeBytes, embeddedLogBytes } = poolSpace(vdevs);
  const deflated = space.blockBytes + embeddedLogBytes;
  const perDisk = (bytes: number) => ({ lost: binaryText(bytes / diskSizes.length, lang) });
  const metaslabs = vdevs.map(
    (vdev) => `${vdev.metaslabs.count} × ${binaryText(vdev.metaslabs.bytes, lang)}`,
  );
  const ratios = [...new Set(vdevs.map((vdev) => `× ${vdev.deflateRatio}/512`))].join(', ');
  const steps: readonly Omit<CapacityStep, 'label' | 'isResult'>[] = [
    { key: 'disks', bytes: nominalBytes, how: groupedSum(diskSizes.map((size) => decimalText(size, lang))) },
    {
      key: 'partitions',
      bytes: partitions,
      how: text('step.partitions.how', perDisk(nominalBytes - partitions)),
    },
    ...(counted === partitions ? [] : [{ key: 'smallest', bytes: counted, how: '' } as const]),
    { key: 'leaves', bytes: leaves, how: text('step.leaves.how', perDisk(counted - leaves)) },
    ...(isNegligible(leaves - top, vdevs.length)
      ? []
      : [{ key: 'vdevs', bytes: top, how: text('step.vdevs.how') } as const]),
    { key: 'metaslabs', bytes: sizeBytes, how: groupedSum(metaslabs) },
    ...(deflated === sizeBytes ? [] : [{ key: 'deflate', bytes: deflated, how: ratios } as const]),
    ...(embeddedLogBytes === 0
      ? []
      : [{ key: 'log', bytes: -embeddedLogBytes, how: text('step.log.how') } as const]),
    { key: 'slop', bytes: -space.slopBytes, how: text('step.slop.how') },
    {
      key: 'usable',
      bytes: space.usableBytes,
      how: text('step.usable.how', { listed: zfsSizeText(space.usableBytes) }),
    },
  ];
  return steps.map((step) => ({
    ...step,
    label: text(`step.${step.key}`),
    isResult: step.key === 'usable',
  }));
}

/** Whether a loss is below 1 MiB per vdev. That is only rounding to whole sectors, which is not shown as a step. */
function isNegligible(bytes: number, vdevs: number): boolean {
  return bytes < vdevs * 2 ** 20;
}
