/** Bind and loop mounts of a host (`mount --bind`, `mount -o loop`). */
import type { Context } from '../../kernel/types.ts';
import type { BindMount, OsWorld } from '../types.ts';
import { makeDirectories } from './put-file.ts';

/** Mounts a directory or an image, creating the mount point if necessary. */
export function bind(ctx: Context<OsWorld>, host: string, mount: BindMount): void {
  const os = ctx.world.os[host];
  if (!os) return;
  const others = os.binds ?? [];
  // A mount point inside another mount belongs to that mount, so do not create it on the root file system.
  if (!others.some(({ at }) => mount.at.startsWith(`${at}/`))) makeDirectories(ctx, host, mount.at);
  os.binds = [...others, mount];
}

/** Removes the most recent mount at `at`. Returns false if there is none. */
export function unbind({ world }: Context<OsWorld>, host: string, at: string): boolean {
  const os = world.os[host];
  const gone = os?.binds?.findLast((each) => each.at === at);
  if (!os || !gone) return false;
  os.binds = (os.binds ?? []).filter((each) => each !== gone);
  if (os.binds.length === 0) delete os.binds;
  return true;
}
