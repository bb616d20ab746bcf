import { describe, expect, it } from 'vitest';
import { FSID, sampleCluster } from './ceph-cluster.ts';

const GIB = 2 ** 30;

function spaceOf(change: (cluster: ReturnType<typeof sampleCluster>) => void): string {
  const lab = sampleCluster();
  change(lab);
  return lab.run('pve1', 'ceph df').stdout;
}

describe('ceph df', () => {
  it('reports stored data, raw usage including replicas, and available space', () => {
    const text = spaceOf(({ world }) => {
      const { osds, pools } = world.ceph[FSID] ?? { osds: [], pools: [] };
      for (const osd of osds) Object.assign(osd, { sizeBytes: 500 * GIB });
      for (const pool of pools) Object.assign(pool, { storedBytes: 0, objects: 0 });
      Object.assign(pools.at(-1) ?? {}, {
        name: 'vms',
        id: 2,
        pgCount: 32,
        storedBytes: 100 * GIB,
        objects: 25_600,
      });
    });
    expect(text).toBe(`--- RAW STORAGE ---
CLASS     SIZE    AVAIL     USED  RAW USED  %RAW USED
ssd    1.5 TiB  1.2 TiB  300 GiB   300 GiB      20.00
TOTAL  1.5 TiB  1.2 TiB  300 GiB   300 GiB      20.00

--- POOLS ---
POOL  ID  PGS   STORED  OBJECTS     USED  %USED  MAX AVAIL
.mgr   1    1      0 B        0      0 B      0    375 GiB
vms    2   32  100 GiB   25.60k  300 GiB  21.05    375 GiB
`);
  });

  it('excludes OSDs that are marked out', () => {
    const text = spaceOf(({ world }) => {
      const [first] = world.ceph[FSID]?.osds ?? [];
      Object.assign(first ?? {}, { isIn: false });
    });
    expect(text).toContain('TOTAL  932 GiB');
  });
});
