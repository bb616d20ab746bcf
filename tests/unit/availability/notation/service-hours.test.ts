import * as fc from 'fast-check';
import { assert, expect, it } from 'vitest';
import { periodHours } from '#availability/downtime.ts';
import { readServiceHours } from '#availability/notation/service-hours.ts';

it.each([
  ['Mo-Fr 8-18', 50, 5],
  ['Mon–Fri 8–18', 50, 5],
  ['from Monday to Friday, 8 to 18', 50, 5],
  ['Montag bis Freitag von 8 bis 18 Uhr', 50, 5],
  ['montags bis freitags 8 Uhr bis 18 Uhr', 50, 5],
  ['Mo.-Fr.: 8.00 - 18.00', 50, 5],
  ['Mo-Fr8-18', 50, 5],
  ['8-18 Mo-Fr', 50, 5],
  ['weekdays 0800-1800', 50, 5],
  ['Mo-Fr 8h-18h', 50, 5],
  ['Mo-Fr 08:00–17:30', 47.5, 5],
  ['M-F 9am-5pm', 40, 5],
  ['Mon-Fri 9 a.m. to 5:30 p.m.', 42.5, 5],
  ['Mon-Fri 9-5', 40, 5],
  ['Mon-Fri 9am-5', 40, 5],
  ['Mon-Fri 8-8', 60, 5],
  ['Mon-Fri 12-5', 25, 5],
  ['Mon-Fri 1-5pm', 20, 5],
  ['Mon-Fri noon to midnight', 60, 5],
  ['Mo-Fr 8-12, 13-17', 40, 5],
  ['Mo-Do 8-17; Fr 8-13', 41, 5],
  ['8-17 Mo-Do, 8-13 Fr', 41, 5],
  ['Mo-Fr 8-18 und Sa 9-13', 54, 6],
  ['Mo, Mi, Fr 8-12', 12, 3],
  ['Tue/Thu 8-12', 8, 2],
  ['Sun-Thu 8-16', 40, 5],
  ['Mo-Fr 8-18, Mo 10-20', 52, 5],
  ['Mo-Fr', 120, 5],
  ['Mo-Fr 24h', 120, 5],
  ['Mo-Fr 6-24h', 90, 5],
  ['8-18', 70, 7],
  ['täglich 8 bis 18 Uhr', 70, 7],
  ['22-6', 56, 7],
  ['10pm-6am', 56, 7],
  ['9pm-5', 56, 7],
  ['06:00-02:00', 140, 7],
  ['8-0', 112, 7],
  ['So 22:00-06:00, Mo 0-8', 10, 2],
  ['10x5', 50, 5],
  ['5 × 8', 40, 5],
  ['24/5', 120, 5],
])('reads %j as %d hours on %d days', (text, weekHours, days) => {
  expect(readServiceHours(text)).toEqual({ ok: true, value: { text, weekHours, days } });
});

it.each([
  '',
  ' ',
  '24/7',
  '7x24',
  '24x7x365',
  '0-24',
  'Mo-So 00:00-24:00',
  'rund um die Uhr',
  'Always',
  '24h',
])('reads %j as around the clock', (text) => {
  expect(readServiceHours(text)).toEqual({ ok: true, value: undefined });
});

it.each([
  ['abc', 'not-service-hours'],
  ['8', 'not-service-hours'],
  [',', 'not-service-hours'],
  ['Uhr', 'not-service-hours'],
  ['Mo-Fr 8', 'not-service-hours'],
  ['Mo-Xy 8-18', 'not-service-hours'],
  ['8-12-18', 'not-service-hours'],
  ['8,5-17', 'not-service-hours'],
  ['Mo-Fr 8-18 außer Mittwoch', 'not-service-hours'],
  ['99.9', 'not-service-hours'],
  ['25x7', 'not-service-hours'],
  ['8x8', 'not-service-hours'],
  ['0x5', 'not-service-hours'],
  ['Mo 8-9 '.repeat(50), 'not-service-hours'],
  ['werktags 8-18', 'ambiguous-days'],
  ['an Werktagen von 8 bis 18 Uhr', 'ambiguous-days'],
  ['arbeitstäglich 8-18', 'ambiguous-days'],
  ['business days 9-5', 'ambiguous-days'],
  ['Workdays', 'ambiguous-days'],
  ['8-25', 'not-a-time-span'],
  ['8:60-18', 'not-a-time-span'],
  ['13pm-14pm', 'not-a-time-span'],
  ['08:00-08:00', 'not-a-time-span'],
  ['18-18', 'not-a-time-span'],
])('refuses %j as %s', (text, code) => {
  expect(readServiceHours(text)).toMatchObject({ issue: { code } });
});

it('accepts only hours that fit into a week', async () => {
  const piece = fc.constantFrom(
    'Mo',
    'So',
    '-',
    ' ',
    ',',
    ':',
    '.',
    '0',
    '8',
    '12',
    '24',
    'pm',
    'am',
    'x',
    'h',
  );
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const read = readServiceHours(pieces.join(''));
      if (!read.ok || !read.value) return;
      expect(read.value.weekHours).toBeGreaterThan(0);
      expect(read.value.weekHours).toBeLessThanOrEqual(168);
    }),
    { numRuns: 2_000 },
  );
});

it('allows 2.6 hours a year at 99.9 % from Monday to Friday, 8 to 18', () => {
  const read = readServiceHours('Mo-Fr 8-18');
  assert(read.ok);
  const minutes = (['year', 'quarter', 'month', 'week', 'day'] as const).map((period) => [
    period,
    Number((0.001 * periodHours(period, 'common', read.value) * 60).toFixed(1)),
  ]);
  expect(Object.fromEntries(minutes)).toEqual({ year: 156.4, quarter: 39.1, month: 13, week: 3, day: 0.6 });
});
