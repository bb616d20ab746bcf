/** The case sources of all families. Only the build, tools and tests load them, because one plays the simulator. */
import { poolCases } from './families/pool.ts';
import type { CaseSource, FamilyId } from './family.ts';

export const CASE_SOURCES: Readonly<Partial<Record<FamilyId, CaseSource>>> = {
  pool: poolCases,
};
