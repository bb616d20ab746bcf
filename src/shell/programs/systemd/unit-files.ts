/** Unit files and the links that enable and mask them. */

import type { World } from '#simulator/cluster.ts';
import { enableUnit, isMasked, maskPath } from '#simulator/os/units.ts';
import { linkFile, removeFile } from '../../files.ts';
import type { ShellContext } from '../../types.ts';

const ADMIN = '/etc/systemd/system';

export type FileState = 'enabled' | 'enabled-runtime' | 'disabled' | 'static' | 'masked';

/** A unit's `[Install]` section. A unit that no target wants is static: only other units start it. */
interface Install {
  readonly wantedBy: readonly string[];
  readonly alias?: string;
}

const USUAL: Install = { wantedBy: ['multi-user'] };
const STATIC: Install = { wantedBy: [] };
const INSTALL: Readonly<Record<string, Install>> = {
  'ceph-osd@': { wantedBy: ['ceph-osd'] },
  chrony: { ...USUAL, alias: 'chronyd' },
  networking: { wantedBy: ['basic', 'network', 'shutdown'] },
  'pve-guests': { ...USUAL, alias: 'pve-manager' },
  ssh: { ...USUAL, alias: 'sshd' },
  'systemd-journald': STATIC,
  'systemd-logind': STATIC,
  'systemd-udevd': STATIC,
  'watchdog-mux': STATIC,
  'zfs-import-cache': { wantedBy: ['zfs-import'] },
  'zfs-mount': { wantedBy: ['zfs'] },
  'zfs-zed': { wantedBy: ['zfs'], alias: 'zed' },
};

/** Debian disables none of the simulated units by preset, not even those that their package leaves disabled. */
export const PRESET = 'enabled';

/** The name of a unit's file without its suffix: `ceph-osd@0` → `ceph-osd@`. */
export const templateOf = (unit: string): string => unit.replace(/@.*/, '@');

const installOf = (unit: string): Install => INSTALL[templateOf(unit)] ?? USUAL;

/** A unit's file, such as `/usr/lib/systemd/system/corosync.service`. Instances use their template's file. */
export function unitPath(unit: string): string {
  return `/usr/lib/systemd/system/${templateOf(unit)}.service`;
}

function linksOf(unit: string): readonly string[] {
  const { wantedBy, alias } = installOf(unit);
  const wanted = wantedBy.map((target) => `${ADMIN}/${target}.target.wants/${unit}.service`);
  return alias === undefined ? wanted : [`${ADMIN}/${alias}.service`, ...wanted];
}

/** The lines printed when a unit is enabled. */
export function linksCreatedText(unit: string): string {
  return linksOf(unit)
    .map((link) => `Created symlink '${link}' → '${unitPath(unit)}'.\n`)
    .join('');
}

export function linksRemovedText(unit: string): string {
  return linksOf(unit)
    .map((link) => `Removed '${link}'.\n`)
    .join('');
}

export function fileState(world: World, host: string, unit: string): FileState {
  if (isMasked(world, host, unit)) return 'masked';
  if (installOf(unit) === STATIC) return 'static';
  if (!world.os[host]?.units[unit]?.enabled) return 'disabled';
  // ceph-volume enables an OSD anew at every boot.
  return templateOf(unit) === 'ceph-osd@' ? 'enabled-runtime' : 'enabled';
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
