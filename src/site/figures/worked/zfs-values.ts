/** Module 5: memory for the ARC and for deduplication. */
import { measuredValues } from './measured-values.ts';
import type { WorkedValue } from './worked-value.ts';

const [KIB, GIB, TIB] = [2 ** 10, 2 ** 30, 2 ** 40];
const VOLBLOCK = 16 * KIB;

const gib = (bytes: number, decimals: number): WorkedValue => ({ value: bytes / GIB, unit: 'GiB', decimals });

/** The ARC limit from Proxmox VE 8.1 on: a tenth of the memory, at most 16 GiB. Earlier releases used half. */
const arc = (memory: number): number => Math.min(memory / 10, 16 * GIB);

/** Bytes in memory for each entry of the dedup table, as recorded with OpenZFS 2.4.4. */
const perEntry = (measuredValues['dedup.memory'].value * KIB) / measuredValues['dedup.entries'].value;

export const zfsValues = {
  'arc.tenth-64': gib(arc(64 * GIB), 1),
  'dedup.table': gib((TIB / VOLBLOCK) * perEntry, 0),
};
