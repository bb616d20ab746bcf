/** Detects datasets that are busy because of a working directory or a running guest. */

import { guestConfig } from '#simulator/guests/config.ts';
import { attachedDisks } from '#simulator/guests/disks.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { isBelow } from '#simulator/zfs/dataset/mounts.ts';
import type { PathContext } from '../../files.ts';
import { type Frame, framesOf } from '../../frames.ts';
import type { Invocation } from '../openzfs/invocation.ts';

type WorkingDirectory = Pick<PathContext, 'host' | 'container' | 'cwd'>;

/**
 * The working directory that a stack frame holds: a program's, a subshell's, or that of the shell suspended by a
 * login.
 */
function workingDirectoriesOf(frame: Frame): readonly WorkingDirectory[] {
  switch (frame.kind) {
    case 'program':
      return [frame];
    case 'subshell':
    case 'spawn':
      return [frame.environment];
    case 'login':
      return [frame.kept];
    default:
      return [];
  }
}

/**
 * Returns a predicate: does any shell or program on this host, including background jobs, have its working directory
 * under a mount point?
 */
export function busyMountCheck({ ctx, host }: Invocation): (mountpoint: string) => boolean {
  const { sessions, coroutines } = ctx.world.shell;
  const locations: readonly WorkingDirectory[] = [
    ...Object.values(sessions).filter(({ mode }) => mode !== 'closed'),
    ...coroutines.flatMap(({ root, unkept }) =>
      [...framesOf(root ?? unkept ?? null)].flatMap(workingDirectoriesOf),
    ),
  ];
  const directories = locations
    .filter((location) => location.host === host && !location.container)
    .map(({ cwd }) => cwd);
  return (mountpoint) => directories.some((directory) => isBelow(directory, mountpoint));
}

/** The datasets that running guests of this host hold open, even if their storage has been disabled since. */
export function datasetsUsedByGuests({ ctx: { world }, host }: Invocation): readonly string[] {
  const storages = storagesOf(world, host).filter(({ type }) => type === 'zfspool');
  return Object.values(world.guests.running[host] ?? {})
    .flatMap(({ type, vmid }) => attachedDisks(guestConfig(world, host, type, vmid) ?? {}))
    .flatMap(({ volume }) => {
      const pool = storages.find(({ id }) => id === storageOf(volume))?.properties.pool;
      return pool === undefined ? [] : `${pool}/${volume.split(/[:/]/).at(-1)}`;
    });
}
