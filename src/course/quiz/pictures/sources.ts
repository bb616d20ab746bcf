/** The case sources of all families. Only the build, tools and tests load them, because one plays the simulator. */

import { availabilitySource } from './families/availability.ts';
import { cephCases } from './families/ceph.ts';
import { dataLossSource } from './families/data-loss.ts';
import { expansionCases } from './families/expansion.ts';
import { failoverCases } from './families/failover.ts';
import { maintenanceCases } from './families/maintenance.ts';
import { outputSource } from './families/output-source.ts';
import { poolCases } from './families/pool.ts';
import { quorumCases } from './families/quorum.ts';
import { snapshotsCases } from './families/snapshots.ts';
import { spareRoomCases } from './families/spare-room.ts';
import { weakPointCases } from './families/weak-point.ts';
import type { CaseSource, FamilyId } from './family.ts';

export const CASE_SOURCES: Readonly<Partial<Record<FamilyId, CaseSource>>> = {
  'weak-point': weakPointCases,
  quorum: quorumCases,
  snapshots: snapshotsCases,
  expansion: expansionCases,
  failover: failoverCases,
  pool: poolCases,
  maintenance: maintenanceCases,
  'spare-room': spareRoomCases,
  ceph: cephCases,
  'data-loss': dataLossSource,
  availability: availabilitySource,
  output: outputSource,
};
