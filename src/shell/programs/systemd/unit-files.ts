/** Unit files and the links that enable and mask them. */

import type { World } from '../../../simulator/cluster.ts';
import { unitDefinition } from '../../../simulator/os/unit-table.ts';
import { enableUnit, isMasked, maskPath } from '../../../simulator/os/units.ts';
import { linkFile, removeFile } from '../../files.ts';
import type { ShellContext } from '../../types.ts';

const ADMIN = '/etc/systemd/system';
const WANTS = `${ADMIN}/multi-user.target.wants`;

export type FileState = 'enabled' | 'disabled' | 'masked';

/** A unit's file, such as `/usr/lib/systemd/system/corosync.service`. Instances use their template's file. */
export function unitPath(unit: string): string {
  return `/usr/lib/systemd/system/${unit.replace(/@.*/, '@')}.service`;
}

/** The "Created symlink" message printed when a unit is enabled. */
export function symlinkCreatedMessage(unit: string): string {
  return `Created symlink '${WANTS}/${unit}.service' → '${unitPath(unit)}'.`;
}

export function symlinkRemovedMessage(unit: string): string {
  return `Removed '${WANTS}/${unit}.service'.`;
}

export function fileState(world: World, host: string, unit: string): FileState {
  if (isMasked(world, host, unit)) return 'masked';
  return world.os[host]?.units[unit]?.enabled ? 'enabled' : 'disabled';
}

/** The vendor preset: enabled, unless the package installs the unit disabled. */
export function presetOf(unit: string): 'enabled' | 'disabled' {
  return unitDefinition(unit)?.isLeftDisabled ? 'disabled' : 'enabled';
}

/** Masks a unit. As on a real host, a symlink records that it was enabled, so unmasking restores that state. */
export function maskUnit(ctx: ShellContext, host: string, unit: string): void {
  const place = { ctx, host, cwd: '/' };
  if (ctx.world.os[host]?.units[unit]?.enabled) {
    linkFile(place, unitPath(unit), `${ADMIN}/${unit}.service.wanted`);
    enableUnit(ctx, host, unit, false);
  }
  linkFile(place, '/dev/null', maskPath(unit));
}

export function unmaskUnit(ctx: ShellContext, host: string, unit: string): void {
  const place = { ctx, host, cwd: '/' };
  removeFile(place, maskPath(unit));
  if (removeFile(place, `${ADMIN}/${unit}.service.wanted`).ok) enableUnit(ctx, host, unit, true);
}
