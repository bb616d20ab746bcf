/**
 * Simulates the writes of running guests to RBD images.
 * A write is acknowledged once all available copies have it, so acknowledged data survives the loss of the client's
 * host.
 */

import type { Context } from '../kernel/types.ts';
import { applyGuestWrites, lastHeartbeatMsIn, withOsInstalled } from '../os/disks/guest-image.ts';
import { newWorkload, type WorkloadOptions } from '../os/guest-workload.ts';
import { putImage } from './images.ts';
import { isClusterFull } from './space.ts';
import type { CephCluster, CephWorld, RbdImage } from './types.ts';

/** The image with everything that its guest has written until now. */
export function withWritesApplied(world: CephWorld, image: RbdImage): RbdImage {
  const { content, writer } = image;
  return writer ? { ...image, ...applyGuestWrites(world, content, writer) } : image;
}

/** Stores an image that a host has written to, and reports if the cluster is full afterwards. */
export function writeImage(
  ctx: Context<CephWorld>,
  host: string,
  cluster: CephCluster,
  image: RbdImage,
): void {
  putImage(cluster, image);
  if (isClusterFull(cluster)) ctx.emit('os.space-exhausted', {}, host);
}

/** Starts a guest's workload on an image. An empty image gets an operating system first. */
export function startImageWrites(
  { nowMs }: Context<CephWorld>,
  cluster: CephCluster,
  image: RbdImage,
  { host, ...writer }: WorkloadOptions & { readonly host: string },
): void {
  const content = withOsInstalled(image.content, writer);
  putImage(cluster, { ...image, content, writer: { ...newWorkload(writer, nowMs), host } });
}

/** Stops the workload on an image, after applying all writes up to now. */
export function stopImageWrites({ world }: Context<CephWorld>, cluster: CephCluster, image: RbdImage): void {
  const { writer: _, ...left } = withWritesApplied(world, image);
  putImage(cluster, left);
}

/** Stops the workloads of a host that has gone down. Their writes so far are kept. */
export function stopImageWritesOfHost(ctx: Context<CephWorld>, host: string): void {
  for (const cluster of Object.values(ctx.world.ceph)) {
    for (const image of Object.values(cluster.images)) {
      if (image.writer?.host === host) stopImageWrites(ctx, cluster, image);
    }
  }
}

/**
 * The time of the last heartbeat (a timestamp that the simulated guest writes every second) in the image, in virtual
 * milliseconds; undefined if no guest has written to it.
 */
export function lastImageHeartbeatMs(world: CephWorld, image: RbdImage): number | undefined {
  return lastHeartbeatMsIn(world, image.content);
}
