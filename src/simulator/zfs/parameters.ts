/** Parameters of the kernel module: `/etc/modprobe.d` sets them when it is loaded, and they can be set while it runs. */
import { initArcLimits, retuneArc } from './arc-limits.ts';
import { adjustTasks } from './pool/tasks.ts';
import { applySlopShift, importedPools, type ZfsContext, zfsOf } from './pool-state.ts';
import { SLOP_SHIFT } from './space/pool-space.ts';
import type { ZfsWorld } from './types.ts';

const DIRECTORY = '/etc/modprobe.d/';

/** Defaults of the simulated parameters (zfs(4)). */
const DEFAULTS: Readonly<Record<string, number>> = {
  raidz_expand_max_reflow_bytes: 0,
  spa_slop_shift: SLOP_SHIFT,
  zfs_arc_max: 0,
  zfs_arc_min: 0,
  zfs_removal_suspend_progress: 0,
  zfs_scan_suspend_progress: 0,
};

function isValid(name: string, value: number): boolean {
  return Object.hasOwn(DEFAULTS, name) && (name !== 'spa_slop_shift' || (value >= 1 && value <= 31));
}

export function parameterNames(world: ZfsWorld, host: string): readonly string[] {
  return zfsOf(world, host) ? Object.keys(DEFAULTS) : [];
}

/** The current value of a module parameter; undefined if it is unknown or the host has no ZFS. */
export function parameterValue(world: ZfsWorld, host: string, name: string): number | undefined {
  const zfs = zfsOf(world, host);
  return zfs && Object.hasOwn(DEFAULTS, name) ? (zfs.parameters[name] ?? DEFAULTS[name]) : undefined;
}

/** Sets a parameter with immediate effect. Returns false for an unknown name or an out-of-range value. */
export function setParameter(ctx: ZfsContext, host: string, name: string, value: number): boolean {
  const zfs = zfsOf(ctx.world, host);
  if (!zfs || !isValid(name, value)) return false;
  zfs.parameters[name] = value;
  if (name.startsWith('zfs_arc_')) retuneArc(ctx, host);
  for (const pool of importedPools(ctx.world, host)) {
    applySlopShift(ctx.world, host, pool);
    adjustTasks(ctx, host, pool);
  }
  return true;
}

/** Reads the `options zfs NAME=VALUE …` lines for the next boot. The last value wins. */
export function configuredParameters(world: ZfsWorld, host: string): Record<string, number> {
  const files = Object.entries(world.os[host]?.files ?? {})
    .filter(([path]) => path.startsWith(DIRECTORY) && path.endsWith('.conf'))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const lines = files.flatMap(([, { content }]) => content.split('\n'));
  const words = lines.flatMap((line) => /^\s*options\s+zfs\s+(.*)$/.exec(line)?.[1]?.split(/\s+/) ?? []);
  const settings = words.flatMap((word): [string, number][] => {
    const [, name = '', value] = /^(\w+)=(\d{1,15})$/.exec(word) ?? [];
    return isValid(name, Number(value)) ? [[name, Number(value)]] : [];
  });
  return Object.fromEntries(settings);
}

/** Loads the module at boot, with the configured parameters and an empty ARC. */
export function loadModule(ctx: ZfsContext, host: string): void {
  const zfs = zfsOf(ctx.world, host);
  if (!zfs) return;
  zfs.parameters = { ...(ctx.world.os[host]?.zfsRoot?.parameters ?? configuredParameters(ctx.world, host)) };
  delete zfs.arcAccesses;
  initArcLimits(ctx, host, zfs);
}
