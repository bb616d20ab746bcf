/** Registers the timers and event listeners of the Ceph subsystem. */
import '../hardware/events.ts';
import type { Context, Room } from '../kernel/types.ts';
import '../os/events.ts';
import { loseImageWriters } from './image-writes.ts';
import { failWithoutDisk, isOsdUnit, loseDisk, osdUnit, regainDisk } from './osd-units.ts';
import { review } from './review.ts';
import type { CephWorld } from './types.ts';

/** An OSD that is stopped cleanly notifies the monitors before it exits (`osd_fast_shutdown_notify_mon`). */
function sayGoodbye({ world }: Context<CephWorld>, host: string, unit: string): void {
  const osds = Object.values(world.ceph).flatMap((cluster) => cluster.osds);
  for (const osd of osds) if (osd.host === host && osdUnit(osd.id) === unit) osd.hasEnded = true;
}

/** Creates the subsystem. All of its state is in the World. */
export function cephRoom<W extends CephWorld>(): Room<W> {
  /** Reachability may have changed, so re-evaluate every Ceph cluster. */
  const look = ({ world, schedule }: Context<W>) => {
    for (const fsid of Object.keys(world.ceph)) schedule(0, 'ceph.review', { fsid });
  };
  const lookAtOsd = (ctx: Context<W>, unit: string) => {
    if (isOsdUnit(unit)) look(ctx);
  };
  return {
    name: 'ceph',
    timers: { 'ceph.review': (ctx, { fsid }) => review(ctx, fsid) },
    listeners: {
      'hardware.cable': look,
      'hardware.disk-plugged': (ctx, { host = '', data }) => regainDisk(ctx, host, data.disk),
      'hardware.disk-pulled': (ctx, { host = '', data }) => loseDisk(ctx, host, data.disk),
      'hardware.heal': look,
      'hardware.nic': look,
      'hardware.address': look,
      'hardware.partition': look,
      'hardware.path': look,
      'hardware.power-off'(ctx, { host }) {
        if (host !== undefined) loseImageWriters(ctx, host);
        look(ctx);
      },
      'hardware.switch': look,
      'os.booted': look,
      'os.unit-started': (ctx, { host = '', data }) => failWithoutDisk(ctx, host, data.unit),
      'os.unit-failed': (ctx, { data }) => lookAtOsd(ctx, data.unit),
      'os.unit-ready': (ctx, { data }) => lookAtOsd(ctx, data.unit),
      'os.unit-stopped'(ctx, { host = '', data }) {
        sayGoodbye(ctx, host, data.unit);
        lookAtOsd(ctx, data.unit);
      },
    },
  };
}
