/** The link formats that need the parsers for numbers and durations, which other widgets should not have to load. */
import { type Range, rangeIssue } from '#availability/issue.ts';
import { readDuration } from '#availability/notation/duration.ts';
import { readNumber } from '#availability/notation/read-number.ts';
import type { Duration, TimeUnit } from '#availability/notation/time-unit.ts';
import type { Format } from './link-format.ts';

/** The format of a fraction of 1, such as `0.9999` or `1e-7`. */
export const share = (range: Range): Format<number> => ({
  read: (text) => {
    const read = readNumber(text, 'en');
    return read.ok && rangeIssue(read.value, range) === undefined ? read.value : null;
  },
  write: String,
});

/** The format of a duration, such as `8h` or `0.5min`. `range` is in hours. */
export const duration = (range: Range, defaultUnit: TimeUnit = 'h'): Format<Duration> => ({
  read: (text) => {
    const read = readDuration(text, 'en', defaultUnit, range);
    return read.ok ? read.value : null;
  },
  write: ({ value, unit }) => `${value}${unit}`,
});
