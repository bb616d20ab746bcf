/** Module 7: the duration of the first replication. */
import { SSH_BYTES_PER_SECOND } from '#simulator/storage/speeds.ts';
import { minutes } from './worked-value.ts';

/** Returns the hours needed to copy the data over the network, ignoring overhead. */
const copyHours = (gigabytes: number, gigabitsPerSecond: number): number =>
  (gigabytes * 8) / gigabitsPerSecond / 3600;

export const dualNodeValues = {
  'copy.full-1g': minutes(copyHours(32, 1), 1),
  'copy.limit': { value: SSH_BYTES_PER_SECOND / 1e6, unit: 'MB/s', decimals: 0 },
};
