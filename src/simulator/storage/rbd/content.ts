/** The RBD plugin's operations on snapshots and image content. */

import {
  isClusterFull,
  lastImageHeartbeatMs,
  putImage,
  startImageWrites,
  stopImageWrites,
  withWritesApplied,
  writeImage,
} from '../../ceph/on-demand.ts';
import { overwriteContent } from '../../os/files/content.ts';
import type { DiskPlugin } from '../plugin.ts';
import { imageLocationOf, rbdError, withImage } from './location.ts';

export const rbdContent = {
  rollsBackToLatestOnly: false,
  snapshots(world, host, volume) {
    const snapshots = imageLocationOf(world, host, volume)?.image.snapshots ?? [];
    return snapshots.map(({ name, createdAtMs }) => ({ name, createdAtMs, guid: `${volume.image}@${name}` }));
  },
  takeSnapshot: (ctx, host, volume, name) =>
    withImage(ctx.world, host, volume, ({ cluster, image }) => {
      if (image.snapshots.some((snapshot) => snapshot.name === name)) {
        return rbdError(
          `rbd snapshot '${image.name}' error: rbd: failed to create snapshot: (17) File exists`,
        );
      }
      const now = withWritesApplied(ctx.world, image);
      const snapshot = { name, createdAtMs: ctx.nowMs, content: now.content };
      putImage(cluster, { ...now, snapshots: [...now.snapshots, snapshot] });
      return { ok: true, value: volume.id };
    }),
  deleteSnapshot: (ctx, host, volume, name) =>
    withImage(ctx.world, host, volume, ({ cluster, image }) => {
      putImage(cluster, {
        ...image,
        snapshots: image.snapshots.filter((snapshot) => snapshot.name !== name),
      });
      return { ok: true, value: volume.id };
    }),
  rollBack: (ctx, host, volume, name) =>
    withImage(ctx.world, host, volume, ({ cluster, image }) => {
      const content = image.snapshots.find((snapshot) => snapshot.name === name)?.content;
      if (content === undefined) {
        return { ok: false, refusal: { rule: 'volume.no-such-snapshot', volume: volume.id, snapshot: name } };
      }
      putImage(cluster, { ...image, content });
      return { ok: true, value: volume.id };
    }),
  content(world, host, volume, snapshot) {
    const image = imageLocationOf(world, host, volume)?.image;
    return snapshot === undefined
      ? image?.content
      : image?.snapshots.find(({ name }) => name === snapshot)?.content;
  },
  write(ctx, host, volume, at, part) {
    const location = imageLocationOf(ctx.world, host, volume);
    if (!location) return false;
    const { cluster, image } = location;
    writeImage(ctx, host, cluster, { ...image, content: overwriteContent(image.content, at, part) });
    return true;
  },
  isFull({ world }, host, volume) {
    const location = imageLocationOf(world, host, volume);
    return location !== undefined && isClusterFull(location.cluster);
  },
  blocksWhenFull: true,
  startWriting(ctx, host, volume, writer) {
    const location = imageLocationOf(ctx.world, host, volume);
    if (location) startImageWrites(ctx, location.cluster, location.image, { ...writer, host });
  },
  stopWriting(ctx, host, volume) {
    const location = imageLocationOf(ctx.world, host, volume);
    if (location?.image.writer?.host === host) stopImageWrites(ctx, location.cluster, location.image);
  },
  catchUp(ctx, host, volume) {
    const location = imageLocationOf(ctx.world, host, volume);
    if (location) putImage(location.cluster, withWritesApplied(ctx.world, location.image));
  },
  lastHeartbeatMs(world, host, volume) {
    const location = imageLocationOf(world, host, volume);
    return location && lastImageHeartbeatMs(world, location.image);
  },
} satisfies Partial<DiskPlugin>;
