import { expect, it } from 'vitest';
import { clockText, durationText, minuteClockText, secondsText, spanText } from '#i18n/duration.ts';

it.each([
  [0, '00:00'],
  [999, '00:00'],
  [187_000, '03:07'],
  [3_599_999, '59:59'],
  [3_600_000, '1:00:00'],
  [90_061_000, '25:01:01'],
])('%i ms is shown as %s', (ms, text) => {
  expect(clockText(ms)).toBe(text);
});

const unbroken = (text: string): string => text.replaceAll(' ', '\u00a0');

it.each([
  [0, '0 s'],
  [59.6, '1 min'],
  [90, '1 min 30 s'],
  [3605, '1 h 5 s'],
  [86_400, '24 h'],
])('a duration of %d s is %s', (seconds, text) => {
  expect(durationText(seconds)).toBe(unbroken(text));
});

it('keeps to the units that the caller asks for', () => {
  expect(durationText(7199, ['min'])).toBe(unbroken('119 min'));
  expect(durationText(59, ['h', 'min'])).toBe(unbroken('0 min'));
  expect(secondsText(163.4)).toBe(unbroken('163 s'));
  expect(secondsText(-5)).toBe(unbroken('-5 s'));
  expect([187, 5400].map(minuteClockText)).toEqual(['3:07', '90:00']);
});

it.each([
  [3800, '3.8 s'],
  [3000, '3 s'],
  [120_400, '120 s'],
  [163_000, '2 min 43 s'],
  [3_599_600, '1 h'],
  [3_959_000, '1 h 5 min'],
])('a measured time of %i ms is %s', (ms, text) => {
  expect(spanText(ms, 'en')).toBe(unbroken(text));
  expect(spanText(ms, 'de')).toBe(unbroken(text.replace('.', ',')));
});
