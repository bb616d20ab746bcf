/** The copies of a placement group (PG) that exist on the OSDs, and how writes and recovery change them over time. */
import { type PlacementGroup, placementGroups } from './placement.ts';
import type { CephCluster, Copy, GroupRecord, Pool } from './types.ts';

/** Objects of 4 MiB that one OSD receives per second: a round number for a lab, not a measurement. */
export const RECOVERY_OBJECTS_PER_SECOND = 10;
/** Fractions below this are treated as rounding errors. */
const EPSILON = 1e-9;

export const isBackfilled = ({ unfilled }: Copy) => unfilled === 0;
/** Whether a copy has all of the PG's objects in their latest version. */
export const isCurrent = ({ unfilled, outdated }: Copy) => unfilled === 0 && outdated === 0;

/** The number of objects in a PG. A pool's objects are spread evenly over its PGs. */
export function objectsIn({ pool: { objects, pgCount }, number }: PlacementGroup): number {
  return Math.floor(objects / pgCount) + (number < objects % pgCount ? 1 : 0);
}

/** The share of the PG's objects that an OSD lacks; all of them if it has no copy. */
export function missingShare(copies: readonly Copy[], osd: number): number {
  const copy = copies.find((other) => other.osd === osd);
  return copy ? Math.min(1, copy.unfilled + copy.outdated) : 1;
}

/** The share of a pool's objects that its clients rewrite per second. */
function writtenShare({ images }: CephCluster, { name, objects, writtenObjectsPerSecond }: Pool): number {
  if (objects === 0) return 0;
  if (writtenObjectsPerSecond > 0) return writtenObjectsPerSecond / objects;
  return Object.values(images).some(({ pool, writer }) => pool === name && writer) ? 1 / objects : 0;
}

function afterReceiving(copy: Copy, share: number): Copy {
  const left = (value: number, done: number) => (value - done < EPSILON ? 0 : value - done);
  if (missingShare([copy], copy.osd) - share < EPSILON) return { osd: copy.osd, unfilled: 0, outdated: 0 };
  const outdated = left(copy.outdated, share);
  return { osd: copy.osd, outdated, unfilled: left(copy.unfilled, share - (copy.outdated - outdated)) };
}

/** Computes a PG's copies at `nowMs`, by applying the recovery and the writes since the last peering to its record. */
export function copiesAt(
  cluster: CephCluster,
  group: PlacementGroup,
  { copies, up, acting, receivers, takesWrites }: GroupRecord,
  nowMs: number,
): readonly Copy[] {
  const seconds = (nowMs - cluster.peeredAtMs) / 1000;
  const isMember = ({ osd }: Copy) => acting.includes(osd) || up.includes(osd);
  if (seconds === 0 || (receivers.length === 0 && copies.every(isMember))) return copies;
  const written = takesWrites ? writtenShare(cluster, group.pool) * seconds : 0;
  const hasOwnSource = copies.some((copy) => isMember(copy) && isCurrent(copy));
  return copies.map((copy) => {
    if (receivers.includes(copy.osd)) {
      return afterReceiving(copy, (RECOVERY_OBJECTS_PER_SECOND * seconds) / objectsIn(group));
    }
    // A copy that the members still recover from has all the objects they lack, so it stays current.
    if (written === 0 || isMember(copy) || (isCurrent(copy) && !hasOwnSource)) return copy;
    return { ...copy, outdated: Math.min(1, copy.outdated + written) };
  });
}

/** Every copy that exists at `nowMs`, with the bytes that it takes on its OSD. */
export function storedCopies(
  cluster: CephCluster,
  nowMs: number,
): readonly { readonly pool: Pool; readonly osd: number; readonly bytes: number }[] {
  return placementGroups(cluster).flatMap((group) => {
    const { id, pool } = group;
    const record = cluster.groups[id];
    const copies = record ? copiesAt(cluster, group, record, nowMs) : [];
    const bytes = pool.storedBytes / pool.pgCount;
    return copies.map(({ osd, unfilled }) => ({ pool, osd, bytes: bytes * (1 - unfilled) }));
  });
}

/** Removes the copies of a destroyed OSD, because a new OSD may get the same id. */
export function removeCopies(cluster: CephCluster, id: number): void {
  for (const [name, record] of Object.entries(cluster.groups)) {
    cluster.groups[name] = {
      ...record,
      copies: record.copies.filter(({ osd }) => osd !== id),
      lastWriters: record.lastWriters.filter((osd) => osd !== id),
    };
  }
}
