/** Directories of a host that show what lies elsewhere (`mount --bind`, `mount -o loop`). */
import type { Context } from '../../kernel/types.ts';
import type { Bind, OsWorld } from '../types.ts';
import { makeDirectories } from './put-file.ts';

/** Shows a directory or the files in an image at another place, which is made when it is not there. */
export function bind(ctx: Context<OsWorld>, host: string, shown: Bind): void {
  const os = ctx.world.os[host];
  if (!os) return;
  const others = os.binds ?? [];
  // Below another one the directory is what that shows.
  if (!others.some(({ at }) => shown.at.startsWith(`${at}/`))) makeDirectories(ctx, host, shown.at);
  os.binds = [...others, shown];
}

/** Shows again what was there before; false when nothing is mounted at this place. */
export function unbind({ world }: Context<OsWorld>, host: string, at: string): boolean {
  const os = world.os[host];
  const gone = os?.binds?.findLast((each) => each.at === at);
  if (!os || !gone) return false;
  os.binds = (os.binds ?? []).filter((each) => each !== gone);
  if (os.binds.length === 0) delete os.binds;
  return true;
}
