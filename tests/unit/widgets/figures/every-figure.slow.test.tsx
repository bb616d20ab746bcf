/** What holds for every live figure, in each frame that a reader can step to. */
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { figureNamed, WIDTHS } from '../../../../src/widgets/ui/live-figure/figure.ts';
import { frameOf, reachableMoments, stopsFrom } from './frames.ts';

const MODULES = import.meta.glob('../../../../src/widgets/figures/*/*Figures.tsx', { eager: true });
const FIGURES = Object.entries(MODULES).flatMap(([path, module]) =>
  Object.entries(module.FIGURES).map(([view, figure]) => [`${path.split('/').at(-2)}: ${view}`, figure]),
);
/** The player keeps room for so many characters. */
const LONGEST_SENTENCE = 165;
const HANDLE_SIZE = 44;

describe.each(FIGURES)('%s', (_, figure) => {
  const isLive = figure.texts('en').ask !== undefined;
  const reached = isLive ? reachableMoments(figure) : [];
  const moments = [...figure.stills, ...(figure.states ?? []), ...reached];
  const cases = LANGUAGES.flatMap((lang) => Object.keys(WIDTHS).map((layout) => [lang, layout]));

  it.each(cases)('draws every frame and says what it shows (%s, %s)', (lang, layout) => {
    for (const moment of moments) {
      const { picture, result, detail } = frameOf(figure, moment, lang, layout);
      expect(result).not.toBe('');
      expect(`${result} ${detail}`.length, result).toBeLessThanOrEqual(LONGEST_SENTENCE);
      expect(`${result} ${detail} ${render(picture)}`).not.toMatch(/[{}]|undefined|NaN|Infinity/);
    }
  });

  it.each(cases)(
    'has handles that lie in the picture, apart, and are named by their label (%s, %s)',
    (lang, layout) => {
      const problems = reached.flatMap((moment) => {
        const { handles = [] } = frameOf(figure, moment, lang, layout);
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
      reached.map((moment) => frameOf(figure, moment, 'en', layout).handles?.map(({ action }) => action));
    expect(actionsIn('narrow')).toEqual(actionsIn('wide'));
  });
});

it.each(['missing', 'constructor'])('lists the views when a lesson asks for "%s"', (view) => {
  expect(() => figureNamed({ first: {}, second: {} }, view)).toThrow(`"${view}". Use one of: first, second.`);
});
