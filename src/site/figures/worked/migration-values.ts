/** Lesson 1.2: the bandwidth of a live migration. */
import { gibPerSecond } from '#course/models/cluster/precopy.ts';

export const migrationValues = {
  'gigabit.bandwidth': { value: gibPerSecond(1), unit: 'GiB/s', decimals: 2 },
};
