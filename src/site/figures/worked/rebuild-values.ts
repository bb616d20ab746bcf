/** The data that a rebuild reads, and its duration. */
import { TERABYTE } from '#availability/read-errors.ts';
import { DISK_BYTES_PER_SECOND } from '#course/models/storage/rebuild.ts';
import { hours, terabytes } from './worked-value.ts';

const DISK_BYTES = 8 * TERABYTE;
const WIDTH = 4;
/** The used share of the disks' capacity, as assumed by the lesson. */
const USED = 0.3;

const rebuildHours = DISK_BYTES / DISK_BYTES_PER_SECOND / 3600;

export const rebuildValues = {
  'three-disks.volume': terabytes((WIDTH - 1) * DISK_BYTES, 0),
  'time.full': hours(rebuildHours, 1),
  'time.used': hours(rebuildHours * USED, 1),
};
