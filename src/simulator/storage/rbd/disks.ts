/** Allocates, resizes and frees RBD images, and creates base images and linked clones (`RBDPlugin`). */
import { cephClusterOf } from '../../ceph/config.ts';
import { imageKey, imagesOf, monitorsAnswer, newImage, putImage, removeImage } from '../../ceph/on-demand.ts';
import { resizeContent } from '../../os/files/content.ts';
import type { DiskPlugin } from '../plugin.ts';
import { rbdError, withImage } from './location.ts';
import { rbdPool } from './volumes.ts';

const BASE_SNAPSHOT = '__base__';

export const rbdDisks = {
  formats: ['raw'],
  containerFormat: 'raw',
  busy: {
    tries: 1,
    problem: (_, name) => `rbd rm '${name}' error: rbd: error: image still has watchers`,
  },
  allocate(ctx, host, storage, { name, sizeBytes }) {
    const cluster = cephClusterOf(ctx.world, host);
    const pool = rbdPool(storage);
    if (!cluster || !monitorsAnswer(ctx.world, cluster, host)) {
      return rbdError(`rbd create '${name}' error: rbd: couldn't connect to the cluster!`);
    }
    if (!cluster.pools.some((other) => other.name === pool)) {
      return rbdError(
        `rbd create '${name}' error: rbd: error opening pool '${pool}': (2) No such file or directory`,
      );
    }
    if (cluster.images[imageKey({ pool, name })]) {
      return rbdError(`rbd create '${name}' error: rbd: create error: (17) File exists`);
    }
    putImage(cluster, newImage({ pool, name, sizeBytes }, ctx.nowMs));
    return { ok: true, value: `${storage.id}:${name}` };
  },
  free: (ctx, host, volume) =>
    withImage(ctx.world, host, volume, ({ cluster, image }) => {
      const isInUse = imagesOf(cluster, image.pool).some(
        ({ parent }) => parent === `${image.name}@${BASE_SNAPSHOT}`,
      );
      if (isInUse) return { ok: false, refusal: { rule: 'volume.base-in-use', volume: volume.id } };
      removeImage(cluster, image);
      return { ok: true, value: volume.id };
    }),
  resize: (ctx, host, volume, sizeBytes) =>
    withImage(ctx.world, host, volume, ({ cluster, image }) => {
      putImage(cluster, { ...image, content: resizeContent(image.content, sizeBytes) });
      return { ok: true, value: volume.id };
    }),
  makeBase: (ctx, host, volume) =>
    withImage(ctx.world, host, volume, ({ cluster, image }) => {
      const name = image.name.replace(/^vm-/, 'base-');
      const snapshot = { name: BASE_SNAPSHOT, createdAtMs: ctx.nowMs, content: image.content };
      removeImage(cluster, image);
      putImage(cluster, { ...image, name, snapshots: [...image.snapshots, snapshot] });
      return { ok: true, value: `${volume.storage}:${name}` };
    }),
  cloneBase: (ctx, host, base, name) =>
    withImage(ctx.world, host, base, ({ cluster, image }) => {
      const content = image.snapshots.find((snapshot) => snapshot.name === BASE_SNAPSHOT)?.content;
      if (content === undefined) return rbdError(`rbd clone '${image.name}' error`);
      const parent = `${image.name}@${BASE_SNAPSHOT}`;
      const { pool } = image;
      putImage(cluster, { pool, name, parent, content, createdAtMs: ctx.nowMs, snapshots: [] });
      return { ok: true, value: `${base.storage}:${image.name}/${name}` };
    }),
} satisfies Partial<DiskPlugin>;
