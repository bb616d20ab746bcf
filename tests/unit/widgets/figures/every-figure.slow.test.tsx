/** What holds for every live figure, in each frame that a reader can step to. */

import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { figureNamed, WIDTHS } from '#widgets/ui/live-figure/figure.ts';
import { promptOf } from '#widgets/ui/live-figure/LiveFigure.tsx';
import { advance } from '#widgets/ui/live-figure/reading.ts';
import { currentStep, stepsOf } from '#widgets/ui/live-figure/steps.ts';
import { htmlIn } from '../../support/language.ts';
import { frameOf, reachableMoments, stopsFrom } from './frames.ts';

const MODULES = import.meta.glob('../../../../src/widgets/figures/*/*Figures.tsx', { eager: true });
const FIGURES = Object.entries(MODULES).flatMap(([path, module]) =>
  Object.entries(module.FIGURES).map(([view, figure]) => [`${path.split('/').at(-2)}: ${view}`, figure]),
);
/** The player keeps room for so many characters. */
const LONGEST_SENTENCE = 165;
const HANDLE_SIZE = 44;

const FRAME_S = 1 / 20;

/** Plays from a press until the figure rests, and returns the words a minute that each passing sentence demands. */
function readingSpeeds(figure, start, lang) {
  const frameAt = (time) => frameOf(figure, { ...start, time }, lang);
  const shown = [];
  let clock = { time: start.time, caption: { result: '', leftS: 0 } };
  for (let frame = frameAt(clock.time); frame.nextStop !== undefined; frame = frameAt(clock.time)) {
    if (shown.at(-1)?.result !== frame.result) shown.push({ result: frame.result, seconds: 0 });
    shown.at(-1).seconds += FRAME_S;
    clock = advance(frameAt, { ...clock, frame }, FRAME_S);
  }
  return shown
    .filter(({ result }) => result !== frameAt(clock.time).result)
    .map(({ result, seconds }) => [result, (60 * result.split(/\s+/).length) / seconds]);
}

describe.each(FIGURES)('%s', (_, figure) => {
  const isLive = figure.texts('en').ask !== undefined;
  const reached = isLive ? reachableMoments(figure) : [];
  const moments = [...figure.stills, ...(figure.states ?? []), ...reached];
  const cases = LANGUAGES.flatMap((lang) => Object.keys(WIDTHS).map((layout) => [lang, layout]));
  const handlesByCase = new Map();

  /** The handles of each moment that is reached. */
  function handlesIn(lang, layout) {
    const key = `${lang} ${layout}`;
    if (!handlesByCase.has(key))
      handlesByCase.set(
        key,
        reached.map((moment) => frameOf(figure, moment, lang, layout).handles ?? []),
      );
    return handlesByCase.get(key);
  }

  it.each(cases)('draws every frame and says what it shows (%s, %s)', (lang, layout) => {
    for (const moment of moments) {
      const { picture, result, detail } = frameOf(figure, moment, lang, layout);
      expect(result).not.toBe('');
      expect(`${result} ${detail}`.length, result).toBeLessThanOrEqual(LONGEST_SENTENCE);
      expect(`${result} ${detail} ${htmlIn(lang, picture)}`).not.toMatch(/[{}]|undefined|NaN|Infinity/);
    }
  });

  it.each(cases)(
    'has handles that lie in the picture, apart, and are named by their label (%s, %s)',
    (lang, layout) => {
      const problems = handlesIn(lang, layout).flatMap((handles) => {
        const isInside = ({ x, y }) => Math.min(x, y, WIDTHS[layout] - x, figure.heights[layout] - y) >= 16;
        const isApart = (one) =>
          handles.every(
            (other) => other === one || Math.hypot(other.x - one.x, other.y - one.y) >= HANDLE_SIZE,
          );
        const isNamed = ({ name, label = '' }) =>
          name.toLowerCase().includes(label.replace(/\n/g, ' ').toLowerCase());
        return handles
          .filter((handle) => !(isInside(handle) && isApart(handle) && isNamed(handle)))
          .map(({ name }) => name);
      });
      expect(problems).toEqual([]);
    },
  );

  it.runIf(isLive).each(LANGUAGES)(
    'shows no passing sentence at more than 180 words a minute (%s)',
    (lang) => {
      const stories = new Map(
        reached.map(({ actions }) => [actions.map(({ name, value }) => [name, value]).join(), actions]),
      );
      const speeds = [...stories.values()]
        .filter((actions) => actions.length > 0)
        .flatMap((actions) => readingSpeeds(figure, { time: actions.at(-1).at, actions }, lang));
      expect(speeds.filter(([, wordsPerMinute]) => wordsPerMinute > 180)).toEqual([]);
    },
  );

  it.runIf(isLive).each(LANGUAGES)('has no prompt that is longer than its first (%s)', (lang) => {
    const { ask } = figure.texts(lang);
    const prompts = [...reached, ...figure.stills].flatMap((moment) => {
      const frame = frameOf(figure, moment, lang);
      return [true, false].map((isPlaying) => promptOf(lang, ask, { moment, frame, isPlaying }).text);
    });
    expect([...new Set(prompts)].filter(({ length }) => length > ask.length)).toEqual([]);
  });

  it.runIf(isLive)('has dots that lead to the end of each story, and marks the one that is shown', () => {
    const frameAt = (moment) => frameOf(figure, moment);
    for (const { actions } of reached) {
      const steps = stepsOf(frameAt, figure.stills, actions);
      expect(steps.map((step) => currentStep(steps, step))).toEqual(steps.map((_, at) => at));
      expect(steps.at(-1).frame.nextStop).toBeUndefined();
    }
  });

  it.runIf(isLive).each(cases)('has a word on every handle (%s, %s)', (lang, layout) => {
    const handles = handlesIn(lang, layout).flat();
    // A row of bits shares one word in the picture.
    const bare = handles.filter(({ label, icon }) => !label && typeof icon !== 'string');
    expect([...new Set(bare.map(({ name }) => name))]).toEqual([]);
  });

  it('has stills that differ in what they say', () => {
    const sentences = figure.stills
      .map((moment) => frameOf(figure, moment))
      .map(({ result, detail }) => result + detail);
    expect(new Set(sentences).size).toBe(Math.max(isLive ? 2 : 1, sentences.length));
  });

  it.runIf(isLive)('offers a handle or slider, the same on a phone, and comes to rest after it', () => {
    const acted = reached.filter(({ actions }) => actions.length > 0);
    expect(acted).not.toEqual([]);
    for (const moment of acted) {
      const { nextStop, isIdling = false } = frameOf(figure, stopsFrom(figure, moment).at(-1));
      expect({ nextStop, isIdling }, JSON.stringify(moment)).toEqual({
        nextStop: undefined,
        isIdling: false,
      });
    }
    const actionsIn = (layout) =>
      handlesIn('en', layout).map((handles) => handles.map(({ action }) => action));
    expect(actionsIn('narrow')).toEqual(actionsIn('wide'));
  });
});

it.each(['missing', 'constructor'])('lists the views when a lesson asks for "%s"', (view) => {
  expect(() => figureNamed({ first: {}, second: {} }, view)).toThrow(`"${view}". Use one of: first, second.`);
});
