/** RBD images: guest disks that are stored in a Ceph pool and shared by all hosts of the cluster. */
import { piecesOf, zeroContent } from '../os/files/content.ts';
import type { CephCluster, RbdImage } from './types.ts';

/** Images are cut into objects of this size. */
const OBJECT_BYTES = 4 * 2 ** 20;

/** The image's key in `cluster.images`. */
export function imageKey({ pool, name }: Pick<RbdImage, 'name' | 'pool'>): string {
  return `${pool}/${name}`;
}

/** Creates an empty image. */
export function newImage(
  { pool, name, sizeBytes }: Pick<RbdImage, 'name' | 'pool'> & { readonly sizeBytes: number },
  nowMs: number,
): RbdImage {
  return { pool, name, createdAtMs: nowMs, content: zeroContent(sizeBytes), snapshots: [] };
}

/** The images of a pool, sorted by name. */
export function imagesOf({ images }: CephCluster, pool: string): readonly RbdImage[] {
  return Object.values(images)
    .filter((image) => image.pool === pool)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Counts the objects needed to store `content`. Objects that hold only zeros are not stored. */
function countObjects(content: string): number {
  let [at, count, counted] = [0, 0, 0];
  for (const { kind, bytes } of piecesOf(content)) {
    const [first, end] = [Math.floor(at / OBJECT_BYTES), Math.ceil((at + bytes) / OBJECT_BYTES)];
    if (kind !== 'zero') {
      count += end - Math.max(first, counted);
      counted = end;
    }
    at += bytes;
  }
  return count;
}

/** Adjusts the object count and stored bytes of the image's pool. `added` may be negative. */
function addObjects(cluster: CephCluster, { pool: name }: RbdImage, added: number): void {
  if (added === 0) return;
  cluster.pools = cluster.pools.map((pool) => {
    const { objects, storedBytes } = pool;
    if (pool.name !== name) return pool;
    return { ...pool, objects: objects + added, storedBytes: storedBytes + added * OBJECT_BYTES };
  });
}

/** Adds or replaces an image and updates its pool's usage. */
export function putImage(cluster: CephCluster, image: RbdImage): void {
  const key = imageKey(image);
  const before = cluster.images[key];
  cluster.images[key] = image;
  if (before?.content === image.content) return;
  addObjects(cluster, image, countObjects(image.content) - countObjects(before?.content ?? ''));
}

/** Removes an image and its snapshots from the pool. */
export function removeImage(cluster: CephCluster, image: RbdImage): void {
  delete cluster.images[imageKey(image)];
  addObjects(cluster, image, -countObjects(image.content));
}
