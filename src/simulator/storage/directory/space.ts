/** Detects that the file system under the sparse disk images of running guests has run out of space. */
import type { Context } from '../../kernel/types.ts';
import { catchUpImage } from '../../os/disks/guest-image.ts';
import { allocatedBytes, fileBytes, freeBytes } from '../../os/files/local-space.ts';
import {
  earliestFullAtMs,
  isGrowing,
  MIN_FREE_BYTES,
  scheduleSpaceCheck,
  watchRootSpace,
} from '../../os/space-check.ts';
import type { OsWorld } from '../../os/types.ts';

/** Whether an image has holes, and no space is left to fill them. */
export function isImageFull(world: OsWorld, host: string, path: string): boolean {
  const files = world.os[host]?.files ?? {};
  const node = files[path];
  if (!node || freeBytes(world, host, files) >= MIN_FREE_BYTES) return false;
  return allocatedBytes(node) < fileBytes(node);
}

/** Reports full images on a host, and applies the guests' writes if those could fill the file system by now. */
export function checkImageSpace(ctx: Context<OsWorld>, host: string): void {
  const { files = {}, guestImages = {} } = ctx.world.os[host] ?? {};
  const paths = Object.keys(guestImages);
  const free = freeBytes(ctx.world, host, files);
  if (free < MIN_FREE_BYTES) {
    watchRootSpace(ctx, host);
    if (paths.some((path) => isImageFull(ctx.world, host, path))) ctx.emit('os.space-exhausted', {}, host);
    return;
  }
  const growing = Object.values(guestImages).filter((writer) => isGrowing(writer));
  const atMs = earliestFullAtMs(growing, free);
  if (atMs > ctx.nowMs) {
    scheduleSpaceCheck(ctx, 'storage.space-check', host, atMs);
    return;
  }
  for (const path of paths) catchUpImage(ctx, host, path);
  scheduleSpaceCheck(ctx, 'storage.space-check', host);
}
