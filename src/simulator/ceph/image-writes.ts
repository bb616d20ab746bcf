/**
 * What running guests write to RBD images.
 *
 * A write is acknowledged when all copies that are at hand have it. So what a client was told is safe is in the image,
 * whatever becomes of the client's host.
 */
import type { Context } from '../kernel/types.ts';
import { installedOn, lastNoteIn, writtenUntilNow } from '../os/disks/guest-image.ts';
import { type NewWriter, newWriter } from '../os/steady-writer.ts';
import { putImage } from './images.ts';
import type { CephCluster, CephWorld, RbdImage } from './types.ts';

/** The image with everything that its guest has written until now. */
export function caughtUp(world: CephWorld, image: RbdImage): RbdImage {
  const { content, writer } = image;
  return writer ? { ...image, ...writtenUntilNow(world, content, writer) } : image;
}

/** A guest on this host begins to write to an image; one that is empty gets an operating system first. */
export function startImageWrites(
  { nowMs }: Context<CephWorld>,
  cluster: CephCluster,
  image: RbdImage,
  { host, ...writer }: NewWriter & { readonly host: string },
): void {
  const content = installedOn(image.content, writer);
  putImage(cluster, { ...image, content, writer: { ...newWriter(writer, nowMs), host } });
}

/** It writes no more; everything up to now is written. */
export function stopImageWrites({ world }: Context<CephWorld>, cluster: CephCluster, image: RbdImage): void {
  const { writer: _, ...left } = caughtUp(world, image);
  putImage(cluster, left);
}

/** The host is gone: its guests write no more, and what they had written stays. */
export function loseImageWriters(ctx: Context<CephWorld>, host: string): void {
  for (const cluster of Object.values(ctx.world.ceph)) {
    for (const image of Object.values(cluster.images)) {
      if (image.writer?.host === host) stopImageWrites(ctx, cluster, image);
    }
  }
}

/** Up to when the guest's data is there, in virtual milliseconds; undefined where no guest ever wrote. */
export function lastImageNoteMs(world: CephWorld, image: RbdImage): number | undefined {
  return lastNoteIn(world, image.content);
}
