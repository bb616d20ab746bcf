/** The systemd units of OSDs, such as `ceph-osd@0`. */
import { findDisk } from '../hardware/disks.ts';
import type { Context } from '../kernel/types.ts';
import { freshUnit } from '../os/packages.ts';
import type { OsHost } from '../os/types.ts';
import { unitDefinition } from '../os/unit-table.ts';
import { enableUnit, failUnit, isUnitActive, startUnit, stopUnit, unitState } from '../os/units.ts';
import type { CephWorld, Osd } from './types.ts';

const PREFIX = 'ceph-osd@';

/** The unit name of an OSD, without `.service`. */
export function osdUnit(id: number): string {
  return `${PREFIX}${id}`;
}

export function isOsdUnit(unit: string): boolean {
  return unit.startsWith(PREFIX);
}

/** Installs the unit of an OSD on a host. It starts at boot. */
export function addOsdUnit(os: OsHost | undefined, id: number): void {
  const definition = unitDefinition(osdUnit(id));
  if (os && definition) os.units[definition.name] = freshUnit(definition);
}

/** Stops, disables and removes the unit of an OSD. */
export function removeOsdUnit(ctx: Context<CephWorld>, { host, id }: Osd): void {
  stopUnit(ctx, host, osdUnit(id));
  enableUnit(ctx, host, osdUnit(id), false);
  delete ctx.world.os[host]?.units[osdUnit(id)];
}

export function isOsdRunning(world: CephWorld, { host, id }: Osd): boolean {
  return isUnitActive(world, host, osdUnit(id));
}

function osdsOn(world: CephWorld, host: string, device: string): readonly Osd[] {
  const osds = Object.values(world.ceph).flatMap((cluster) => cluster.osds);
  return osds.filter((osd) => osd.host === host && osd.device === device);
}

/** Fails the OSDs on a pulled disk. A real OSD exits after every restart until systemd gives up. */
export function failOsdsOnDisk(ctx: Context<CephWorld>, host: string, device: string): void {
  for (const { id } of osdsOn(ctx.world, host, device)) {
    failUnit(ctx, host, osdUnit(id), 'exit-code', 1, 'stays-down');
  }
}

/** Restarts the failed OSDs on a disk that was plugged back in, as udev does. */
export function restartOsdsOnDisk(ctx: Context<CephWorld>, host: string, device: string): void {
  for (const { id } of osdsOn(ctx.world, host, device)) {
    if (unitState(ctx.world, host, osdUnit(id))?.active === 'failed') startUnit(ctx, host, osdUnit(id));
  }
}

/** Fails an OSD unit that was started while its disk is pulled. */
export function failWithoutDisk(ctx: Context<CephWorld>, host: string, unit: string): void {
  const osds = Object.values(ctx.world.ceph).flatMap((cluster) => cluster.osds);
  const osd = osds.find((each) => each.host === host && osdUnit(each.id) === unit);
  if (osd && findDisk(ctx.world, host, osd.device)?.isPulled) {
    failUnit(ctx, host, unit, 'exit-code', 1, 'stays-down');
  }
}
