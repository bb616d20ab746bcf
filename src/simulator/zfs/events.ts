/** ZFS events and timers. The event daemon's log, the timeline and the explanations are built from the events. */
import type { EventClass, LoggedEvent } from './kernel-event-types.ts';
import type { VdevState } from './vdev/types.ts';

declare module '../kernel/types.ts' {
  interface EventMap {
    /**
     * The kernel module posted an event; its payload is in the host's `kernelEvents`. It is logged only if `log` is
     * set.
     */
    'zfs.kernel-event': { id: number; class: EventClass; pool: string; log?: LoggedEvent };
    /** A transaction group is on disk. Emitted only if something waited for it. */
    'zfs.synced': { pool: string; txg: number };
    'zfs.scan-started': { pool: string; function: 'scrub' | 'resilver' };
    'zfs.scan-finished': { pool: string; function: 'scrub' | 'resilver'; repairedBytes: number };
    'zfs.scan-canceled': { pool: string; function: 'scrub' | 'resilver' };
    /** A top-level vdev was completed by a sequential resilver. */
    'zfs.rebuild-finished': { pool: string; topLevel: number };
    /** An invalid ARC limit was ignored; `usedBytes` remains in effect. */
    'zfs.limit-ignored': { parameter: string; usedBytes: number };
    'zfs.pool-created': { pool: string };
    /** A device was attached to a mirror or raidz vdev, as a replacement or as a spare. */
    'zfs.device-attached': { pool: string; device: string; as: 'mirror' | 'replacing' | 'spare' | 'raidz' };
    'zfs.device-detached': { pool: string; device: string };
    /** The pool has suspended I/O. `device` is the one whose loss exceeded the redundancy. */
    'zfs.pool-suspended': { pool: string; device: string };
    /** Blocked I/O continues after `zpool clear`. */
    'zfs.pool-resumed': { pool: string };
    'zfs.pool-imported': { pool: string };
    'zfs.pool-exported': { pool: string };
    'zfs.pool-destroyed': { pool: string };
    'zfs.device-state': { pool: string; device: string; state: VdevState };
    'zfs.vdevs-added': { pool: string; topLevels: number };
    'zfs.removal-finished': { pool: string; topLevel: number };
    'zfs.removal-canceled': { pool: string; topLevel: number };
    /** A raidz expansion has finished. */
    'zfs.expansion-finished': { pool: string; topLevel: number };
    /** A device has been fully trimmed or initialised. */
    'zfs.pass-finished': { pool: string; device: string; what: 'trim' | 'initialize' };
    /** Devices failed I/O requests. `leaves` holds their GUIDs, as in `zfs.checksum-errors`. */
    'zfs.io-errors': { pool: string; leaves: readonly string[]; type: 'read' | 'write' };
    /** A transaction group cannot be written because a required device rejects writes. */
    'zfs.write-refused': { pool: string; leaf: string };
    'zfs.checksum-errors': { pool: string; leaves: readonly string[] };
  }

  interface TimerMap {
    /** Writes the open transaction group (`zfs_txg_timeout`). `pool` is a GUID. */
    'zfs.sync': { host: string; pool: string };
    /**
     * Syncs the heartbeats that running guests have written since the last check, which reveals disks that reject
     * writes.
     */
    'zfs.notes-due': { host: string };
    'zfs.scan-done': { host: string; pool: string };
    'zfs.rebuild-done': { host: string; pool: string; topLevel: number };
    'zfs.removal-done': { host: string; pool: string };
    /**
     * ZFS detects that a disk was pulled (`zfs.disk-gone`) or plugged in (`zfs.disk-there`). `disk` is its device
     * name.
     */
    'zfs.disk-gone': { host: string; disk: string };
    'zfs.disk-there': { host: string; disk: string };
    /** ZFS detects that a disk's partitions have grown. */
    'zfs.disk-grown': { host: string; disk: string };
    /** Activates a hot spare for a leaf. `pool` and `leaf` are GUIDs. */
    'zfs.spare-in': { host: string; pool: string; leaf: string };
    /** The event daemon acts on a device with too many errors. `pool` and `leaf` are GUIDs. */
    'zfs.diagnosed': { host: string; pool: string; leaf: string; error: 'checksum' | 'io' };
    'zfs.expansion-done': { host: string; pool: string };
    /** Completes the trim or initialisation of a leaf. */
    'zfs.pass-done': { host: string; pool: string; leaf: string; what: 'trim' | 'initialize' };
  }
}
