/** The log messages and behaviour of migrations that differ between releases of Proxmox VE. */
import { isPveAtLeast, isVersionAtLeast } from '../os/version-order.ts';
import type { LocalVolume, Migration, MigrationWorld } from './types.ts';

/** The variants that apply to the release on the source node. */
export interface ReleaseVariants {
  /** Logged at the start of a live migration. */
  readonly warnings: readonly string[];
  /** The reason that is logged for each local disk found. */
  readonly reasons: Readonly<Record<LocalVolume['use'], string>>;
  /**
   * Whether a cloud-init drive whose name is taken on the target is renamed like an ordinary disk, after which it is
   * no longer a cloud-init drive.
   */
  readonly renamesCloudInit: boolean;
  /** The name of the QEMU job that mirrors a disk, such as `drive-scsi0`. */
  readonly job: (disk: LocalVolume) => string;
  /** Whether disk mirrors switch to actively synced mode once ready, in which each write goes to both nodes at once. */
  readonly hasActiveMirrors: boolean;
  readonly completingMessage: string;
  readonly logsTransferred: boolean;
  /** The snapshots that block a live migration. `snapshots` includes those that are replicated to the target. */
  readonly minds: 'snapshots' | 'non-replicated snapshots';
}

const CONNTRACK = 'conntrack state migration not supported or disabled, active connections might get dropped';

export function releaseVariantsOf(world: MigrationWorld, { host }: Pick<Migration, 'host'>): ReleaseVariants {
  const isAtLeast = (release: string) => isPveAtLeast(world.os[host], release);
  return {
    warnings: isAtLeast('9') ? [CONNTRACK] : [],
    reasons: {
      attached: isAtLeast('8') ? 'attached' : 'in current VM config',
      unused: isAtLeast('8') ? 'unused' : 'via storage',
      snapshot: 'referenced by snapshot(s)',
      pending: isAtLeast('8') ? 'pending change' : 'via storage',
      generated: 'in current VM config',
    },
    renamesCloudInit: !isVersionAtLeast(world.os[host]?.packages['qemu-server'] ?? '', '9.1.4'),
    job: ({ key }) => `${isAtLeast('9') ? 'mirror' : 'drive'}-${key}`,
    hasActiveMirrors: isAtLeast('8.3'),
    completingMessage: isAtLeast('8.4') ? 'Completing block job...' : 'Completing block job_id...',
    logsTransferred: isAtLeast('9'),
    minds: isAtLeast('7.4') ? 'non-replicated snapshots' : 'snapshots',
  };
}
