/**
 * The cluster's Ceph layout, with Proxmox VE's defaults for anything that was not pasted. The report page uses this
 * module too, so it imports no simulator code.
 */
import type { Ceph, Inventory, Storage } from '../inventory.ts';
import type { Failure } from '../report/types.ts';

const DEFAULT_MONITORS = 3;

export type CephPool = Ceph['pools'][number];
export type PlacedOsd = Ceph['osds'][number] & { readonly node: string };

/** The pasted monitors, or one on each of the first three nodes. */
export function monitorsOf({ ceph, nodes }: Inventory): Ceph['monitors'] {
  if (ceph && ceph.monitors.length > 0) return ceph.monitors;
  return nodes.slice(0, DEFAULT_MONITORS).map(({ name }) => ({ node: name }));
}

/** The pasted OSDs, or one on each node. Those whose node is unknown are spread evenly. */
export function osdsOf({ ceph, nodes }: Inventory): PlacedOsd[] {
  if (!ceph || ceph.osds.length === 0) return nodes.map(({ name }, id) => ({ id, node: name }));
  const counts = new Map(
    nodes.map(({ name }) => [name, ceph.osds.filter(({ node }) => node === name).length]),
  );
  return ceph.osds.map((osd) => {
    if (osd.node !== undefined) return { ...osd, node: osd.node };
    const [node, count] = [...counts].reduce((least, each) => (each[1] < least[1] ? each : least));
    counts.set(node, count + 1);
    return { ...osd, node };
  });
}

/** Returns the Ceph pools that a storage needs, or an empty list if they were not pasted. */
export function pastedPoolsOf({ ceph }: Inventory, { pool = 'rbd' }: Storage): CephPool[] {
  const own = ceph?.pools.find(({ name }) => name === pool);
  return own ? [own, ...(ceph?.pools.filter(({ name }) => name === own.needs) ?? [])] : [];
}

export function poolsOf(inventory: Inventory, storage: Storage): CephPool[] {
  const pasted = pastedPoolsOf(inventory, storage);
  return pasted.length > 0 ? pasted : [{ name: storage.pool ?? 'rbd', size: 3, minSize: 2 }];
}

/**
 * Returns the id of the OSD that fails in a failure of kind `osd`. If the failure names none, it is the node's first
 * working OSD.
 */
export function failedOsd(inventory: Inventory, { node, disks }: Failure): number | undefined {
  const isFailed = (osd: PlacedOsd) =>
    disks ? disks[0] === `osd.${osd.id}` : osd.node === node && !osd.isDown && !osd.isOut;
  return osdsOf(inventory).find(isFailed)?.id;
}
