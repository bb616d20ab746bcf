/** Lesson 4.1: the silent corruption rates from published studies, applied to an example server. */
import { percent, plain } from './worked-value.ts';

/**
 * CERN 2007: corrupt files found and files checked; for the test program, its errors, the nodes with errors and the
 * minimum number of nodes tested.
 */
const CERN = { corrupt: 22, files: 33_700, errors: 500, nodesHit: 100, nodes: 3_000 } as const;
/** The share of each kind of error that CERN's test program found. */
const SHARES = { singleBit: 0.1, regions: 0.8 } as const;
/** FAST '08: share of disks with a checksum mismatch within 17 months. */
const NETAPP = { nearline: 0.0066, enterprise: 0.0006 } as const;
/** The numbers of disks and files in the lesson's example, both assumed. */
const [DISKS, FILES] = [24, 200_000];

/** The probability that at least one of the disks is affected, assuming independence. */
const atLeastOne = (share: number): number => 1 - (1 - share) ** DISKS;

export const silentValues = {
  'cern.share': percent(CERN.corrupt / CERN.files, 3),
  'cern.one-in': plain(CERN.files / CERN.corrupt, 0),
  'fsprobe.nodes': percent(CERN.nodesHit / CERN.nodes, 1),
  'fsprobe.single-bit': plain(CERN.errors * SHARES.singleBit, 0),
  'fsprobe.regions': plain(CERN.errors * SHARES.regions, 0),
  'archive.nearline': percent(atLeastOne(NETAPP.nearline), 1),
  'archive.enterprise': percent(atLeastOne(NETAPP.enterprise), 1),
  'files.damaged': plain((FILES * CERN.corrupt) / CERN.files, 0),
};
