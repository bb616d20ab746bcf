/** RBD images as block devices (`rbd map`). A host maps the images of its containers in order to mount them. */

import { memoize } from '../kernel/memoize.ts';
import type { Context } from '../kernel/types.ts';
import { filesInImage } from '../os/disks/image-file-system.ts';
import type { FileSystem } from '../os/types.ts';
import { withWritesApplied, writeImage } from './image-writes.ts';
import { imageKey, putImage } from './images.ts';
import type { CephCluster, CephWorld, RbdImage } from './types.ts';

const DEVICE = /^\/dev\/rbd-pve\/([^/]+)\/(.+)$/;

/** The path of the symlink to an image's device. It is the same on all hosts. */
export function devicePath({ fsid }: CephCluster, image: RbdImage): string {
  return `/dev/rbd-pve/${fsid}/${imageKey(image)}`;
}

function findImageByPath(
  { ceph }: CephWorld,
  path: string,
): { cluster: CephCluster; image: RbdImage } | undefined {
  const [, fsid = '', key = ''] = DEVICE.exec(path) ?? [];
  const cluster = ceph[fsid];
  const image = cluster?.images[key];
  return cluster && image && { cluster, image };
}

/** The content of the device at this path; undefined if it is not an RBD image. */
export function mappedContent(world: CephWorld, path: string): string | undefined {
  return findImageByPath(world, path)?.image.content;
}

/** The files on the device at this path. */
export const mappedFileSystem = memoize(
  (path): FileSystem<Context<CephWorld>> =>
    filesInImage({
      read({ world }) {
        const found = findImageByPath(world, path);
        if (!found) return undefined;
        const now = withWritesApplied(world, found.image);
        putImage(found.cluster, now);
        return now.content;
      },
      write(ctx, host, content) {
        const found = findImageByPath(ctx.world, path);
        if (found) writeImage(ctx, host, found.cluster, { ...found.image, content });
        return found !== undefined;
      },
    }),
);
