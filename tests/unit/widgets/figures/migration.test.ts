/** The figures on live migration beside the simulator's pre-copy. */

import { describe, expect, it } from 'vitest';
import { precopy } from '#simulator/migration/memory.ts';
import { FIGURES } from '#widgets/figures/migration/MigrationFigures.tsx';
import { SQUARES, storyOf } from '#widgets/figures/migration/story.ts';
import { momentWith } from '#widgets/ui/live-figure/time.ts';
import { htmlIn } from '../../support/language.ts';
import { frameOf, restAfter, textsIn } from './frames.ts';

/** The simulator caps its bandwidth, so all three sizes are scaled down alike, which keeps the times. */
const BYTES_PER_GIB = 2 ** 29;

const simulated = ({ spec }) =>
  precopy(
    spec.ramGiB * BYTES_PER_GIB,
    spec.dirtyGiBPerS * BYTES_PER_GIB,
    spec.bandwidthGiBPerS * BYTES_PER_GIB,
  );

/** The squares of a state, in the grids and in their key. */
function squaresIn({ picture }, state) {
  const paths = htmlIn('en', picture).matchAll(new RegExp(`data-squares="${state}"><path d="([^"]*)"`, 'g'));
  return [...paths].map(([, path]) => path.split('M').length - 1);
}

describe('over the fast network', () => {
  const figure = FIGURES.rounds;
  const { rounds, pauseMs } = simulated(storyOf(10));
  const rest = restAfter(figure, 'migrate');

  it('the rounds and the pause take as long as in the simulator', () => {
    const shown = textsIn(frameOf(figure, rest)).filter((text) => /^[\d.]+\ss$/.test(text));
    const expected = [...rounds.map(({ ms }) => ms), pauseMs];
    expect(shown).toHaveLength(expected.length);
    for (const [at, ms] of expected.entries())
      expect((Number.parseFloat(shown[at]) * 1000) / ms).toBeCloseTo(1, 1);
  });

  it('a round begins with as much out of date as the simulator sends in it', () => {
    for (const [at, { bytes }] of rounds.slice(1).entries()) {
      const frame = frameOf(figure, figure.states[at]);
      const squares = Math.ceil((SQUARES * bytes) / rounds[0].bytes);
      expect([squaresIn(frame, 'changed')[0], squaresIn(frame, 'stale')[0]]).toEqual([squares, squares]);
    }
  });

  it('the shop runs once and never closes', () => {
    for (let time = 0; time < rest.time; time += 0.1) {
      const texts = textsIn(frameOf(figure, { ...rest, time }));
      expect(texts.filter((text) => /^(open|paused|closed)$/.test(text)).join()).toMatch(/^(open|paused)$/);
    }
  });

  it('PMX2 ends up with all the memory, and none of it is out of date', () => {
    const frame = frameOf(figure, rest);
    expect(squaresIn(frame, 'current')[0]).toBe(SQUARES);
    expect(squaresIn(frame, 'stale')).toEqual([]);
    expect(frame.result).toContain('runs on PMX2');
  });
});

it('leaves everything out of date over the slow network, where the simulator has to slow the VM down', () => {
  const [first, second] = simulated(storyOf(1)).rounds;
  expect(second.bytes).toBe(first.bytes);
  expect(second.throttle).toBeGreaterThan(0);
  expect(Math.floor(first.ms / 1000)).toBe(2 * 60 + 17);

  const frame = frameOf(FIGURES.network, momentWith({ gigabits: 1 }));
  expect(textsIn(frame).filter((text) => text === '2:17\u00a0min')).toHaveLength(3);
  expect(squaresIn(frame, 'stale')[0]).toBe(SQUARES);
});

it.each(frameOf(FIGURES.network, momentWith({})).sliders[0].values)(
  'at %s Gbit/s, the shop arrives only if the network sends more than its 0.2 GiB/s of changes',
  (gigabits) => {
    const frame = frameOf(FIGURES.network, momentWith({ gigabits }));
    const catchesUp = (gigabits * 1e9) / 8 > 0.2 * 2 ** 30;
    expect(frame.result).toMatch(catchesUp ? /reaches PMX2/ : /never get shorter/);
    expect(squaresIn(frame, 'stale')[0]).toBe(catchesUp ? undefined : SQUARES);
  },
);

it('counts the rounds that it has no room to draw', () => {
  // Round 1 takes 68.7 s, and each later one 85.9 % of the one before, until a tenth of a second is enough.
  const frame = frameOf(FIGURES.network, momentWith({ gigabits: 2 }));
  expect(textsIn(frame)).toContain(`… ${Math.ceil(Math.log(0.1 / 68.72) / Math.log(0.859))} rounds in all`);
  expect(frame.result).toMatch(/8:06\smin/);
});

it.each([
  ['copy', [/runs on PMX1/, /^Round 2/]],
  ['rounds', [/^Round 2/, /^Round 3/, /pauses/, /runs on PMX2/]],
  ['network', [/reaches PMX2/, /never get shorter/]],
])('keeps the meaning of the states that slides ask of "%s"', (view, results) => {
  const figure = FIGURES[view];
  expect((figure.states ?? figure.stills).map((moment) => frameOf(figure, moment).result)).toEqual(
    results.map((result) => expect.stringMatching(result)),
  );
});
