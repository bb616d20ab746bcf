/** Lesson 4.3: read errors during a rebuild, its duration, and the probability of a second disk failure. */
import { failureWithin } from '../../../availability/budget.ts';
import { yearHours } from '../../../availability/downtime.ts';
import { expectedReadErrors, readErrorProbability, TERABYTE } from '../../../availability/read-errors.ts';
import { DISK_BYTES_PER_SECOND, ERRORS_PER_CLUSTER } from '../../../course/models/storage/rebuild.ts';
import { hours, percent, plain, terabytes, type WorkedValue } from './worked-value.ts';

const DISK_BYTES = 8 * TERABYTE;
const WIDTH = 4;
/** The used share of the disks' capacity, as assumed by the lesson. */
const USED = 0.3;
/** The ratio of observed to specified read error rate: about a third in CERN's 2007 study. */
const CERN_PER_SPECIFIED = 1 / 3;
/** The share of disks replaced per year, within the 2 to 4 % that Schroeder and Gibson found (FAST '07). */
const REPLACED_PER_YEAR = 0.03;
const TWELVE_TB = 12 * TERABYTE;
/** The bytes read per error, on average, at a bit error rate of 10^-14. */
const BYTES_PER_ERROR = 1e14 / 8;
const RATES = { e14: 1e-14, e15: 1e-15, e16: 1e-16 } as const;

/** Returns the read error probability for each given rate, as `<name>.e14` and so on. */
function row(
  name: string,
  bytesRead: number,
  rates: readonly (keyof typeof RATES)[],
): Record<string, WorkedValue> {
  return Object.fromEntries(
    rates.map((rate) => [
      `${name}.${rate}`,
      percent(readErrorProbability(bytesRead, RATES[rate]), rate === 'e16' ? 2 : 1),
    ]),
  );
}

const survivors = (WIDTH - 1) * DISK_BYTES;
const raidz = survivors * USED;
const mirror = DISK_BYTES * USED;
const rebuildHours = DISK_BYTES / DISK_BYTES_PER_SECOND / 3600;
const yearlyRate = -Math.log1p(-REPLACED_PER_YEAR);
const survivorsMttfHours = yearHours.common / (yearlyRate * (WIDTH - 1));
const yearOfScrubs = expectedReadErrors(12 * TWELVE_TB, RATES.e14);

export const rebuildValues = {
  'e14.volume': terabytes(BYTES_PER_ERROR, 1),
  'twelve.expected': plain(expectedReadErrors(TWELVE_TB, RATES.e14), 2),
  ...row('twelve', TWELVE_TB, ['e14', 'e15', 'e16']),
  ...row('whole', BYTES_PER_ERROR, ['e14', 'e15', 'e16']),
  ...row('three-disks', survivors, ['e14', 'e15', 'e16']),
  'three-disks.volume': terabytes(survivors, 0),
  'three-disks.expected': plain(expectedReadErrors(survivors, RATES.e14), 2),
  'twelve.third': percent(readErrorProbability(TWELVE_TB, RATES.e14 * CERN_PER_SPECIFIED), 1),
  'twelve.clustered': percent(readErrorProbability(TWELVE_TB, RATES.e14 / ERRORS_PER_CLUSTER), 1),
  'scrubs.expected': plain(yearOfScrubs, 1),
  'scrubs.none': percent(Math.exp(-yearOfScrubs), 3),
  'raidz.volume': terabytes(raidz, 1),
  ...row('raidz', raidz, ['e14', 'e15']),
  'mirror.volume': terabytes(mirror, 1),
  ...row('mirror', mirror, ['e14', 'e15']),
  'time.full': hours(rebuildHours, 1),
  'time.used': hours(rebuildHours * USED, 1),
  'second-failure': percent(failureWithin(rebuildHours, survivorsMttfHours).probability, 3),
};
