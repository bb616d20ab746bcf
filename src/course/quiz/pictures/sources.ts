/** Lists the random generator of each type of picture question. Pages never load it, as one needs the simulator. */

import { availabilityCases } from './families/availability.ts';
import { cephCases } from './families/ceph.ts';
import { dataLossCases } from './families/data-loss.ts';
import { expansionCases } from './families/expansion.ts';
import { failoverCases } from './families/failover.ts';
import { maintenanceCases } from './families/maintenance.ts';
import { outputCases } from './families/output-source.ts';
import { poolCases } from './families/pool.ts';
import { quorumCases } from './families/quorum.ts';
import { snapshotsCases } from './families/snapshots.ts';
import { spareRoomCases } from './families/spare-room.ts';
import { weakPointCases } from './families/weak-point.ts';
import type { CaseSource, FamilyId } from './family.ts';

export const CASE_SOURCES: Readonly<Record<FamilyId, CaseSource>> = {
  quorum: quorumCases,
  failover: failoverCases,
  'weak-point': weakPointCases,
  'data-loss': dataLossCases,
  maintenance: maintenanceCases,
  'spare-room': spareRoomCases,
  availability: availabilityCases,
  pool: poolCases,
  expansion: expansionCases,
  snapshots: snapshotsCases,
  ceph: cephCases,
  output: outputCases,
};
