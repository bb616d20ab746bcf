import { expect, it } from 'vitest';
import { failureChance, isRateText, mtbfHoursOf, readFailureRate } from '#availability/failure-rate.ts';

it('converts 4.81 % to about 178,000 h, and back', () => {
  expect(mtbfHoursOf(0.0481)).toBeCloseTo(177_705, -1);
  expect(failureChance(mtbfHoursOf(0.0481))).toBeCloseTo(0.0481, 6);
});

it('gives 38.5 % for one of 40 such disks in 2,160 h', () => {
  expect(failureChance(mtbfHoursOf(0.0481), 2160, 40)).toBeCloseTo(0.385, 3);
});

it.each([
  ['4.81%', 0.0481],
  ['4,81 %', 0.0481],
  ['AFR 4.81 %', 0.0481],
  ['afr=4.81', 0.0481],
  ['4.81 % AFR', 0.0481],
  ['Annualized failure rate (AFR): 0.35%', 0.0035],
  ['jährliche Ausfallrate von 1,5 Prozent', 0.015],
  ['0.5 % per year', 0.005],
  ['0.5%/yr', 0.005],
  ['2 % p.a.', 0.02],
  ['2 % p. a.', 0.02],
  ['ca. 2 % pro Jahr', 0.02],
  ['89 %', 0.89],
  ['AFR 95 %', 0.95],
])('reads “%s” as a rate in both languages', (text, rate) => {
  for (const lang of ['de', 'en'] as const) expect(readFailureRate(text, lang)).toBeCloseTo(rate, 10);
});

it.each([
  '0 %',
  '-1 %',
  '100 %',
  'AFR 100 %',
  '150 %',
  '90 %',
  '99.9 %',
  '99,9 % pro Jahr',
  '2 % per month',
  'AFR',
])('refuses “%s”', (text) =>
  expect([readFailureRate(text, 'en'), isRateText(text)]).toEqual([undefined, true]),
);

it.each(['4.81', '3 a', '1 year', '1,2 Mio. h'])('leaves “%s” to be read as a time', (text) => {
  expect([readFailureRate(text, 'de'), isRateText(text)]).toEqual([undefined, false]);
});
