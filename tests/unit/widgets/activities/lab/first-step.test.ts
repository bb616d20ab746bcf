/**
 * The texts of every lab stay within what is known to fit the screen. `lab-layout.spec.ts` measures the fullest lab of
 * each kind in a browser; raise a limit only if that passes.
 */
import { describe, expect, it } from 'vitest';
import { specOf } from '#shell/on-demand.ts';
import { labIds, loadExercise } from '#site/exercises/index.ts';
import { firstStepLines, linesOf, openingTexts } from './task-pane-lines.ts';

const lengthOf = (texts: readonly string[]) => Math.max(0, ...texts.map(({ length }) => length));

/** Words in code spans never wrap. */
const codeWordsIn = (text = '') => [...text.matchAll(/`([^`]*)`/g)].flatMap(([, code]) => code.split(' '));

const LIMITS = [
  ['lines in the first step', 20, firstStepLines],
  [
    'lines of answers to the first prediction',
    5,
    ({ steps }) => linesOf(steps[0].prediction?.options.map(({ text }) => text) ?? []),
  ],
  [
    'characters in a word of code in the first step',
    30,
    ({ steps }) => lengthOf(openingTexts(steps[0]).flatMap(codeWordsIn)),
  ],
  ['characters in the title', 55, ({ title }) => title.length],
  [
    "characters in a fault's button",
    40,
    ({ steps }) => lengthOf(steps.flatMap(({ buttons }) => buttons.map(({ label }) => label))),
  ],
  [
    "characters in a host's name",
    5,
    ({ start }) => lengthOf(specOf(start.cluster).hosts.map(({ name }) => name)),
  ],
] as const;

describe.each(['de', 'en'] as const)('no lab with a cluster (%s)', async (lang) => {
  const labs = (await Promise.all(labIds.map((id) => loadExercise(id, lang)))).filter(({ start }) => start);

  it.each(LIMITS)('has more %s than %d', (_, limit, measure) => {
    const tooLarge = labs.filter((lab) => measure(lab) > limit).map((lab) => `${lab.id}: ${measure(lab)}`);
    expect(tooLarge).toEqual([]);
  });
});
