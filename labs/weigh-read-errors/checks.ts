import {
  type ComputedAnswer,
  type ExerciseCode,
  expectedReadErrors,
  formatNumber,
  readErrorProbability,
  TERABYTE,
} from '../../src/authoring.ts';

const DISKS = 6;
const DISK_TB = 4;
const USED = 0.4;
/** Read errors per bit. */
const CONSUMER = 1e-14;
const SERVER = 1e-15;
const READ_TB = (DISKS - 1) * DISK_TB;

const percent = (terabytes: number, rate: number): number =>
  100 * readErrorProbability(terabytes * TERABYTE, rate);

function risk(terabytes: number, rate: number): ComputedAnswer {
  const mean = expectedReadErrors(terabytes * TERABYTE, rate);
  const value = percent(terabytes, rate);
  return {
    value,
    errors: {
      mean,
      'mean-percent': 100 * mean,
      'no-error': 100 - value,
      bytes: percent(terabytes / 8, rate),
    },
  };
}

export const values: ExerciseCode['values'] = (lang) => ({
  disks: DISKS,
  diskTb: DISK_TB,
  readTb: READ_TB,
  usedTb: READ_TB * USED,
  usedPercent: 100 * USED,
  mean: formatNumber(expectedReadErrors(READ_TB * TERABYTE, CONSUMER), lang),
});

export const results: ExerciseCode['results'] = {
  volume: () => ({ value: READ_TB, errors: { 'all-disks': DISKS * DISK_TB, 'one-disk': DISK_TB } }),
  consumer: () => risk(READ_TB, CONSUMER),
  server: () => risk(READ_TB, SERVER),
  resilver: () => risk(READ_TB * USED, CONSUMER),
};
