import { describe, expect, it } from 'vitest';
import { FIGURES } from '#widgets/figures/availability/AvailabilityFigures.tsx';
import { momentAt, momentWith } from '#widgets/ui/live-figure/time.ts';
import { htmlIn } from '../../support/language.ts';
import { frameOf, restAfter, textsIn } from './frames.ts';

const plain = (text) => text.replace(/\s/g, ' ');
const shownIn = (figure, moment) => textsIn(frameOf(figure, moment)).map(plain);

describe('the two offers', () => {
  it.each([
    [{}, '2 h 40 min', '4 outages of 8 h'],
    [{ mtbf: 6 }, '1 h 20 min', '2 outages of 8 h'],
    [{ mttr: 4 }, '1 h 20 min', '4 outages of 4 h'],
    [{ mtbf: 6, mttr: 4 }, '40 min', '2 outages of 4 h'],
    [{ mtbf: 12 }, '40 min', '1 outage of 8 h'],
  ])('with %j, the shop is down for %s a year', (values, downtime, outages) => {
    expect(shownIn(FIGURES.offers, momentWith(values))).toEqual(expect.arrayContaining([downtime, outages]));
  });

  it('the shortest recovery is a failover', () => {
    const [, { values }] = frameOf(FIGURES.offers, momentWith({})).sliders;
    const { result, detail } = frameOf(FIGURES.offers, momentWith({ mttr: values[0] }));
    expect(plain(`${result} ${detail}`)).toMatch(/1 min 20 s .* PMX2. Allow 4 min/);
  });
});

it('each class allows its share of the year', () => {
  expect(FIGURES.nines.stills.map((moment) => shownIn(FIGURES.nines, moment)[0])).toEqual([
    '43.8 h',
    '8.76 h',
    '52.6 min',
    '5.26 min',
  ]);
});

it.each([
  [['repair'], 2, '99.9 %'],
  [['repair', 'repair'], 1, '99.5 %'],
  [Array(6).fill('repair'), 0, 'more than any'],
  [['failover'], 4, 'all four'],
  [['failover', 'failover'], 3, '99.99 %'],
  [['repair', 'failover'], 2, '99.9 %'],
])('a year with %j meets %i classes', (outages, met, sentence) => {
  const moment = restAfter(FIGURES.budget, ...outages);
  expect(shownIn(FIGURES.budget, moment).filter((text) => text === 'met')).toHaveLength(met);
  expect(plain(frameOf(FIGURES.budget, moment).detail)).toContain(sentence);
});

it.each([
  // The squares are hours for the two lower classes, and minutes for the two higher ones.
  ['repair', [8, 8, 53, 6]],
  ['failover', [1, 1, 4, 4]],
])('a %s fills red squares of each budget', (outage, counts) => {
  const drawn = htmlIn('en', frameOf(FIGURES.budget, restAfter(FIGURES.budget, outage)).picture);
  const red = [...drawn.matchAll(/<path d="((?:M[^"z]+z)+)" fill="var\(--failed\)"/g)];
  expect(red.map(([, path]) => path.split('M').length - 1)).toEqual(counts);
});

it('closes the shop during an outage, and reopens it on PMX2 only after a failover', () => {
  const { budget } = FIGURES;
  expect(frameOf(budget, momentAt(1, { failover: 0 })).result).toBe('The shop is closed.');
  const hosts = ['repair', 'failover'].map((outage) => shownIn(budget, restAfter(budget, outage))[0]);
  expect(hosts).toEqual(['PMX1', 'PMX2']);
});
