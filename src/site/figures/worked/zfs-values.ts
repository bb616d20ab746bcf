/** Module 5: the memory and the disks of a ZFS node. */
import { ARC_BASE_GB, installerArcGb } from '#course/models/cluster-planner/memory.ts';
import { ASSUMPTIONS } from '#course/models/cluster-planner/needs.ts';
import { measuredValues } from './measured-values.ts';
import { gibibytes, percent } from './worked-value.ts';

const [KIB, GIB, TIB] = [2 ** 10, 2 ** 30, 2 ** 40];
const VOLBLOCK = 16 * KIB;

/** Bytes in memory for each entry of the dedup table, as recorded with OpenZFS 2.4.4. */
const perEntry = (measuredValues['dedup.memory'].value * KIB) / measuredValues['dedup.entries'].value;

export const zfsValues = {
  'memory.host': gibibytes(ASSUMPTIONS.hostGb, 0),
  'memory.overhead': percent(ASSUMPTIONS.vmOverheadPercent / 100, 0),
  'arc.base': gibibytes(ARC_BASE_GB, 0),
  'arc.tenth-64': gibibytes(installerArcGb(64), 1),
  'arc.pool-64': { value: installerArcGb(64) - ARC_BASE_GB, unit: 'TiB', decimals: 1 },
  'pool.snapshots': percent(ASSUMPTIONS.snapshotPercent / 100, 0),
  'pool.fill': percent(ASSUMPTIONS.zfsFillPercent / 100, 0),
  'dedup.table': gibibytes(((TIB / VOLBLOCK) * perEntry) / GIB, 0),
};
