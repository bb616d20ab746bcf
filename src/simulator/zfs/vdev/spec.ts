/** Specifications of the vdevs to create or add, with resolved device paths. */
import type { Layout } from './layout.ts';
import type { AllocationClass } from './types.ts';

export interface DeviceSpec {
  /** Path of the device or file: `/dev/sda`, `/dev/sda3`, `/dev/disk/by-id/…`, `/root/d1`. */
  readonly path: string;
  /** The path names a whole disk, which ZFS partitions in order to use partition 1. */
  readonly isWholeDisk: boolean;
}

/** One top-level vdev, or all spares or cache devices (see `parse-vdev-spec.ts`). */
export interface VdevSpec {
  readonly purpose: AllocationClass | 'spare' | 'cache';
  readonly layout: Layout;
  readonly devices: readonly DeviceSpec[];
}

/** A top-level vdev. */
export interface TopLevelSpec extends VdevSpec {
  readonly purpose: AllocationClass;
}

export function topLevelSpecs(specs: readonly VdevSpec[]): readonly TopLevelSpec[] {
  return specs.filter((spec): spec is TopLevelSpec => spec.purpose !== 'spare' && spec.purpose !== 'cache');
}

export function auxiliarySpecs(
  specs: readonly VdevSpec[],
  purpose: 'spare' | 'cache',
): readonly DeviceSpec[] {
  return specs.filter((spec) => spec.purpose === purpose).flatMap(({ devices }) => devices);
}
