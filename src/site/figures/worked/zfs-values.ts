/** Module 5: memory for the ARC and for deduplication. */
import { installerArcGb } from '../../../course/models/sizing/memory.ts';
import { measuredValues } from './measured-values.ts';
import type { WorkedValue } from './worked-value.ts';

const [KIB, GIB, TIB] = [2 ** 10, 2 ** 30, 2 ** 40];
const VOLBLOCK = 16 * KIB;

const gib = (bytes: number, decimals: number): WorkedValue => ({ value: bytes / GIB, unit: 'GiB', decimals });

/** Bytes in memory for each entry of the dedup table, as recorded with OpenZFS 2.4.4. */
const perEntry = (measuredValues['dedup.memory'].value * KIB) / measuredValues['dedup.entries'].value;

export const zfsValues = {
  'arc.tenth-64': gib(installerArcGb(64) * GIB, 1),
  'dedup.table': gib((TIB / VOLBLOCK) * perEntry, 0),
};
