import { describe, expect, it } from 'vitest';
import { DEFAULT_TIMEZONE, systemdTimestamp, toWallTime } from '#simulator/os/wall-clock.ts';

describe('the computed default time zone', () => {
  it('agrees with the time zone database around every daylight saving transition', () => {
    const moments = Array.from({ length: 105 }, (_, at) => 1996 + at).flatMap((year) =>
      [2, 9].flatMap((month) =>
        [24, 25, 26, 27, 28, 29, 30, 31].flatMap((day) =>
          [-1, 0].map((ms) => Date.UTC(year, month, day, 1) + ms),
        ),
      ),
    );
    // Paris has the same rules, but is looked up in the database.
    expect(moments.map((ms) => toWallTime(ms, DEFAULT_TIMEZONE))).toEqual(
      moments.map((ms) => toWallTime(ms, 'Europe/Paris')),
    );
  });

  it('leaves earlier years to the database', () => {
    expect(systemdTimestamp(toWallTime(Date.UTC(1995, 9, 10), DEFAULT_TIMEZONE))).toBe(
      'Tue 1995-10-10 01:00:00 CET',
    );
  });
});
