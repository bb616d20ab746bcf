/** RBD images: disks of guests that lie in a pool, seen by every host of the cluster alike. */
import { piecesOf, zeroContent } from '../os/files/content.ts';
import type { CephCluster, RbdImage } from './types.ts';

/** Images are cut into objects of this size. */
const OBJECT_BYTES = 4 * 2 ** 20;

/** By what an image is known in its cluster. */
export function imageKey({ pool, name }: Pick<RbdImage, 'name' | 'pool'>): string {
  return `${pool}/${name}`;
}

/** An image that nothing was written to. */
export function newImage(
  { pool, name, sizeBytes }: Pick<RbdImage, 'name' | 'pool'> & { readonly sizeBytes: number },
  nowMs: number,
): RbdImage {
  return { pool, name, createdAtMs: nowMs, content: zeroContent(sizeBytes), snapshots: [] };
}

/** Images of a pool by name. */
export function imagesOf({ images }: CephCluster, pool: string): readonly RbdImage[] {
  return Object.values(images)
    .filter((image) => image.pool === pool)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** How many objects a content takes: those with something else than zeros in them. */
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

/** The pool of an image has so many objects more. */
function addObjects(cluster: CephCluster, { pool: name }: RbdImage, added: number): void {
  if (added === 0) return;
  cluster.pools = cluster.pools.map((pool) => {
    const { objects, storedBytes } = pool;
    if (pool.name !== name) return pool;
    return { ...pool, objects: objects + added, storedBytes: storedBytes + added * OBJECT_BYTES };
  });
}

/** Puts an image into its pool, or in place of what it was. */
export function putImage(cluster: CephCluster, image: RbdImage): void {
  const key = imageKey(image);
  const before = cluster.images[key];
  cluster.images[key] = image;
  if (before?.content === image.content) return;
  addObjects(cluster, image, countObjects(image.content) - countObjects(before?.content ?? ''));
}

/** Takes an image out of its pool, with its snapshots. */
export function removeImage(cluster: CephCluster, image: RbdImage): void {
  delete cluster.images[imageKey(image)];
  addObjects(cluster, image, -countObjects(image.content));
}
