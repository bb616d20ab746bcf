/** zpool's error messages for invalid vdev specifications and mismatched redundancy. */

import type { SpecRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import type { ReplicationRefusal } from '#simulator/zfs/vdev/replication-level.ts';

const INVALID = 'invalid vdev specification';

/** The message for an error that `-f` cannot override, without a final line feed. */
export function specErrorText(refusal: SpecRefusal): string {
  switch (refusal.rule) {
    case 'spec.too-few-devices':
      return `${INVALID}: ${refusal.word} requires at least ${refusal.least} devices`;
    case 'spec.too-many-devices':
      return `${INVALID}: ${refusal.word} supports no more than ${refusal.most} devices`;
    case 'spec.only-once':
      return `${INVALID}: '${refusal.word}' can be specified only once`;
    case 'spec.unsupported-layout':
      return `${INVALID}: unsupported '${refusal.purpose}' device: ${refusal.layout}`;
    case 'spec.empty':
      return `${INVALID}: at least one toplevel vdev must be specified`;
    case 'draid.syntax':
      return `invalid dRAID syntax; expected [:<number><c|d|s>] not '${refusal.word}'`;
    case 'draid.children':
      return `invalid number of dRAID children; ${refusal.required} required but ${refusal.provided} provided`;
    case 'draid.no-room-for-data':
      return `request number of distributed spares ${refusal.spares} and parity level ${refusal.parity}\nleaves no disks available for data`;
    case 'draid.data':
      return `requested number of dRAID data disks per group ${refusal.data} is too high,\nat most ${refusal.most} disks are available for data`;
    case 'draid.spares':
      return `invalid number of dRAID spares ${refusal.spares}; additional disks would be required`;
    case 'draid.too-many-disks':
      return `${refusal.disks} disks were provided, but dRAID only supports up to ${refusal.most} disks`;
  }
}

/** Describes one redundancy mismatch, as a line below "use '-f' to override the following errors:". */
export function replicationText(refusal: ReplicationRefusal): string {
  const mismatched = 'mismatched replication level:';
  switch (refusal.rule) {
    case 'replication.sizes':
      return `${refusal.type} contains devices of different sizes`;
    case 'replication.redundancy': {
      const [[one, other], [first, second]] = [refusal.types, refusal.failures];
      const ways = refusal.ways === undefined ? '' : ` (${refusal.ways}-way)`;
      return `${mismatched} ${one} and ${other} vdevs with different redundancy, ${first} vs. ${second}${ways} are present`;
    }
    case 'replication.types':
      return `${mismatched} both ${refusal.types[0]} and ${refusal.types[1]} vdevs are present`;
    case 'replication.ways':
      return `${mismatched} both ${refusal.ways[0]}-way and ${refusal.ways[1]}-way mirror vdevs are present`;
  }
}

/** The full message that `zpool create` prints without `-f`. */
export function overridableText(refusals: readonly ReplicationRefusal[]): string {
  return [`${INVALID}`, `use '-f' to override the following errors:`, ...refusals.map(replicationText)].join(
    '\n',
  );
}

/** Describes a redundancy mismatch between the pool and a new vdev. Returns undefined if the difference is allowed. */
export function poolMismatchText(
  refusal: ReplicationRefusal,
  pool: string,
  added: string,
): string | undefined {
  const mismatched = 'mismatched replication level: pool';
  switch (refusal.rule) {
    case 'replication.sizes':
      return undefined;
    case 'replication.redundancy': {
      const [[one, other], [first, second]] = [refusal.types, refusal.failures];
      const ways = refusal.ways === undefined ? '' : ` (${refusal.ways}-way)`;
      return `${mismatched} and new vdev with different redundancy, ${one} and ${other} vdevs, ${first} vs. ${second}${ways}`;
    }
    case 'replication.types':
      return `${mismatched} uses ${pool} and new vdev is ${added}`;
    case 'replication.ways':
      return `${mismatched} uses ${refusal.ways[0]}-way mirror and new vdev uses ${refusal.ways[1]}-way mirror`;
  }
}
