import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nextEvent, readCalendarEvent } from '#simulator/replication/calendar.ts';

/** Monday, 2 March 2026, 08:02:30. */
const NOW = Date.UTC(2026, 2, 2, 8, 2, 30) / 1000;

function next(text: string, after = NOW): string {
  const event = readCalendarEvent(text);
  if ('problem' in event) return event.problem;
  const seconds = nextEvent(event, after);
  return seconds === undefined ? 'never' : new Date(seconds * 1000).toISOString().slice(0, 19);
}

describe('a calendar event', () => {
  it.each([
    ['*/15', '2026-03-02T08:15:00'],
    ['*/5', '2026-03-02T08:05:00'],
    ['0/5', '2026-03-02T08:05:00'],
    ['*', '2026-03-02T08:03:00'],
    ['minutely', '2026-03-02T08:03:00'],
    ['*/2:00', '2026-03-02T10:00:00'],
    ['23..23:0..3', '2026-03-02T23:00:00'],
    ['9..17/4:30', '2026-03-02T09:30:00'],
    ['5/0', '2026-03-02T08:05:00'],
    ['25:00', '2026-03-02T08:25:00'],
    ['Saturday..SUN', '2026-03-07T00:00:00'],
    [' tue8:00 UTC ', '2026-03-03T08:00:00'],
    ['semi-annually', '2026-07-01T00:00:00'],
    ['quarterly', '2026-04-01T00:00:00'],
    ['weekly', '2026-03-09T00:00:00'],
    ['*-*/10', '2026-03-11T00:00:00'],
    ['*/4-01-01', '2028-01-01T00:00:00'],
    ['mon 02-29', '2044-02-29T00:00:00'],
    ['02-30', 'never'],
    ['2020-01-01', 'never'],
    ['21:00', '2026-03-02T21:00:00'],
    ['2,22:30', '2026-03-02T22:30:00'],
    ['8:00/15', '2026-03-02T08:15:00'],
    ['mon..fri', '2026-03-03T00:00:00'],
    ['sat,sun', '2026-03-07T00:00:00'],
    ['mon..fri 8..17,22:0/15', '2026-03-02T08:15:00'],
    ['fri..mon 7:00', '2026-03-06T07:00:00'],
    ['02-29', '2028-02-29T00:00:00'],
    ['2027-01-01 3:04:05', '2027-01-01T03:04:05'],
    ['monthly', '2026-04-01T00:00:00'],
  ])('%s next occurs at %s', (text, expected) => {
    expect(next(text)).toBe(expected);
  });

  it.each([
    ['mon-fri', "at '-fri' - Nom(Eof)"],
    ['mon..', "at '..' - Nom(Eof)"],
    ['mon,tues', "at ',tues' - Nom(Eof)"],
    ['monkey', `at 'monkey' - Context("weekday")`],
    ['Daily', `at 'Daily' - Context("weekday")`],
    ['daily 8:00', `at 'daily' - Context("weekday")`],
    ['8:00 utc', "at ' utc' - Nom(Eof)"],
    ['61', `at '61' - Context("date or time specification")`],
    ['*/61', `at '*/61' - Context("date or time specification")`],
    ['*/00', "at '/00' - Nom(Eof)"],
    ['*/5,7', "at ',7' - Nom(Eof)"],
    ['0..80', "at '..80' - Nom(Eof)"],
    ['17..8:00', `at '17..8:00' - Context("date or time specification")`],
    ['8:61', `at '8:61' - Context("date or time specification")`],
    ['1-2-3-4', "at '-4' - Nom(Eof)"],
    ['8:00 9:00', "at ' 9:00' - Nom(Eof)"],
    ['', '- event is empty'],
  ])('%j is rejected', (text, problem) => {
    expect(next(text)).toBe(`unable to parse calendar event ${problem}`);
  });

  it('next occurs at the first matching time after the given one', async () => {
    const minute = fc.integer({ min: 0, max: 59 });
    await fc.assert(
      fc.property(minute, fc.integer({ min: 1, max: 59 }), fc.nat(86_400), (from, every, later) => {
        const event = readCalendarEvent(`${from}/${every}`);
        if ('problem' in event) throw new Error(event.problem);
        const after = NOW + later;
        const fits = (second: number) => {
          const at = Math.floor(second / 60) % 60;
          return second % 60 === 0 && at >= from && (at - from) % every === 0;
        };
        let expected = after + 1;
        while (!fits(expected)) expected++;
        expect(nextEvent(event, after)).toBe(expected);
      }),
    );
  });
});
