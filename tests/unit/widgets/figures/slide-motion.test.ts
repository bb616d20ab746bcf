/** How a slide plays a figure from one stage to the next. */

import { describe, expect, it } from 'vitest';
import { readWidgets } from '#site/build/declarations.ts';
import { stateOf } from '#site/figures/live/Stills.tsx';
import { motionTo } from '#widgets/ui/live-figure/motion.ts';
import { momentAt, sliderValue } from '#widgets/ui/live-figure/time.ts';
import { figureOf } from '../../support/figure-views.tsx';
import { htmlIn } from '../../support/language.ts';
import { frameOf } from './frames.ts';

const COMPONENTS = readWidgets().flatMap(({ tag, file, figureTopic }) =>
  figureTopic ? { name: tag, module: /(\w+)Figures\.tsx$/.exec(file)[1], topic: figureTopic } : [],
);
const MODULES = import.meta.glob('../../../../src/widgets/figures/*/*Figures.tsx', { eager: true });

/** The moments that are drawn, ten a second, until the figure rests. */
function played(figure, target, earlier = []) {
  const motion = motionTo((moment) => frameOf(figure, moment), target, earlier);
  const moments = Array.from({ length: 81 }, (_, tenth) => motion(tenth / 10));
  expect(moments.at(-1), 'rests after eight seconds').toBeUndefined();
  return moments.filter(Boolean);
}

it('a talk finds the file of every figure by its topic', () => {
  expect(COMPONENTS).toHaveLength(Object.keys(MODULES).length);
  for (const { module, topic } of COMPONENTS) expect(topic.replaceAll('-', '')).toBe(module.toLowerCase());
});

it.each(Object.entries(MODULES))('every state of %s can be played to', (_, { FIGURES }) => {
  for (const figure of Object.values(FIGURES))
    for (const state of figure.states ?? figure.stills)
      for (const moment of played(figure, state).filter((_, at) => at % 4 === 0))
        expect(htmlIn('en', frameOf(figure, moment).picture)).not.toMatch(/undefined|NaN|Infinity/);
});

describe('a stage', () => {
  const silence = figureOf('QuorumFigure', 'silence');
  const [failed, cut, splitBrain] = silence.states;

  it('begins with the untouched figure, and takes each action at its time', () => {
    const moments = played(silence, splitBrain);
    expect(moments[0]).toEqual(momentAt(0));
    expect(new Set(moments.map(({ actions }) => actions.map(({ name }) => name).join()))).toEqual(
      new Set(['', 'cut', 'cut,start']),
    );
    expect(moments.at(-1).time).toBeCloseTo(splitBrain.time, 0);
  });

  it('continues from the stage before it at once', () => {
    const [first, second] = played(silence, splitBrain, [failed, cut]);
    expect(first.time).toBe(cut.time);
    expect(second.time).toBeGreaterThan(cut.time);
  });

  it('first shows where it continues, if another figure came between', () => {
    expect(played(silence, splitBrain, [cut, undefined]).slice(0, 5)).toEqual(Array(5).fill(cut));
  });

  it('starts again if the stage before it told another story', () => {
    expect(played(silence, cut, [failed])[0]).toEqual(momentAt(0));
    expect(played(silence, splitBrain, [failed])[0]).toEqual(momentAt(0));
  });

  it('moves a slider through its values', () => {
    const fill = figureOf('LimitFigure', 'fill');
    const levels = played(fill, stateOf(fill, 3)).flatMap((moment) => sliderValue(moment, 'level') ?? []);
    expect([...new Set(levels)]).toEqual(frameOf(fill, momentAt(0)).sliders[0].values);
  });

  it('does not play a figure that is only a still', () => {
    const pools = figureOf('DualNodeFigure', 'pools');
    expect(played(pools, stateOf(pools, 2))).toEqual([]);
  });
});
