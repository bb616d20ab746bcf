import { describe, expect, it } from 'vitest';
import { goalKey } from '#course/make-exercise/goal-key.ts';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { formTextsOf, rewriteId, rewriteTexts, uniqueExerciseId } from '#course/make-exercise/write-file.ts';
import { EMPTY_DRAFT, exerciseDraftFile } from '#widgets/activities/make-exercise/draft.ts';
import { chosenOffers } from '#widgets/activities/make-exercise/GoalChoice.tsx';
import { grade, play } from '../assignment/grading.ts';
import { SCENARIOS } from './scenarios.ts';
import { check, fileOf, record } from './trainer.ts';

const recorded = await record(...SCENARIOS.service);
const [offer] = recorded.steps[0].offers;
const wordsWith = (text, goal = text) => ({
  title: text,
  steps: [{ title: text, task: text, hints: text, goals: { [goalKey(offer.check)]: goal } }],
});

describe('the texts of a recorded exercise', () => {
  it.each([
    `Set {node} and \${HOME} to {}`,
    '<img src=x onerror=alert(1)>',
    'key: value # no comment',
    `"double" and 'single' \\n`,
    '- *star &anchor !tag |',
    '100',
    'null',
    'yes',
    '---',
    'Größe 🙂 $& $1',
  ])('keep %s as it is', async (text) => {
    const source = fileOf(recorded, { words: wordsWith(text) });
    expect(await check(source)).toEqual({ problems: [] });
    const { title, steps } = bindStandalone(readStandaloneExercise(source).file, 'de', {});
    expect([title, steps[0].title, steps[0].task, ...steps[0].hints]).toEqual([text, text, text, text]);
    expect(steps[0].goals[0].text).toBe(text);
  });

  it('give the only step the new title as well', () => {
    const source = fileOf(recorded);
    const { file } = readStandaloneExercise(source);
    const renamed = rewriteTexts(source, file, 'en', { ...formTextsOf(file, 'en'), title: 'New' });
    expect(readStandaloneExercise(renamed).file.texts.en.steps['step-1'].title).toBe('New');
  });

  it('are edited in their original language, without other changes to the file', () => {
    const source = fileOf(recorded);
    const { file } = readStandaloneExercise(source);
    const words = { title: 'New', steps: [{ title: 'One', task: 'First\n\n  second', hints: 'a\nb' }] };
    const changed = readStandaloneExercise(rewriteId(rewriteTexts(source, file, 'de', words), 'copy')).file;
    expect(formTextsOf(changed, 'en')).toEqual(words);
    expect(Object.keys(changed.texts)).toEqual(['en']);
    expect(changed).toEqual({ ...file, id: 'copy', texts: changed.texts });
  });
});

describe('a reworded goal', () => {
  const WORDING = 'The web interface answers';
  const words = wordsWith('Own', ` ${WORDING} `);

  it.each(['lab', 'drill'])('reaches the results of a %s', async (kind) => {
    const file = fileOf(recorded, { kind, words });
    const { start } = bindStandalone(readStandaloneExercise(file).file, 'en', {});
    const [result] = await grade({ kind: 'exercise', file }, await play(start, recorded.steps[0].solution));
    expect(result).toMatchObject({ status: 'passed', items: [{ text: WORDING, isMet: true }] });
  });

  it('stays with its check when other goals are selected', () => {
    const goals = [[{ quorate: 'PMX1' }, offer.check]];
    const { file } = readStandaloneExercise(fileOf(recorded, { words, goals }));
    expect(file.texts.en.steps['step-1'].goals).toEqual({ 'goal-2': WORDING });
  });

  it('can be changed and removed in the saved file, which changes nothing else', () => {
    const source = fileOf(recorded, { words });
    const { file } = readStandaloneExercise(source);
    expect(formTextsOf(file, 'en').steps[0].goals).toEqual({ [goalKey(offer.check)]: WORDING });
    for (const [goal, expected] of [
      ['Other', { 'goal-1': 'Other' }],
      [' ', undefined],
    ]) {
      const changed = readStandaloneExercise(rewriteTexts(source, file, 'en', wordsWith('Own', goal))).file;
      expect(changed.texts.en.steps['step-1'].goals).toEqual(expected);
      expect(changed).toEqual({ ...file, texts: changed.texts });
    }
  });

  it('can be removed while another one stays', () => {
    const quorate = { quorate: 'PMX1' };
    const withBoth = (text) => ({
      ...words,
      steps: [{ ...words.steps[0], goals: { ...words.steps[0].goals, [goalKey(quorate)]: text } }],
    });
    const source = fileOf(recorded, { words: withBoth('Quorum'), goals: [[quorate, offer.check]] });
    const changed = rewriteTexts(source, readStandaloneExercise(source).file, 'en', withBoth(''));
    expect(readStandaloneExercise(changed).file.texts.en.steps['step-1'].goals).toEqual({
      'goal-2': WORDING,
    });
  });

  it('is part of an exported draft', () => {
    const draft = { ...EMPTY_DRAFT, words };
    expect(exerciseDraftFile.read(exerciseDraftFile.write({ draft }))).toMatchObject({ draft });
  });
});

it('a draft gets the suggested goal in place of one that is no longer offered', () => {
  const stale = JSON.stringify({ not: { 'replication-disabled': { guests: ['vm:100'] } } });
  expect(chosenOffers(recorded, [[stale]])).toEqual([[offer]]);
  expect(chosenOffers(recorded, [[]])).toEqual([[]]);
});

it.each([
  ['Größe prüfen!', [], 'groesse-pruefen'],
  ['3 nodes', ['nodes', 'nodes-2'], 'nodes-3'],
  ['集群', [], 'exercise'],
])('the title %s gets a free id', (title, taken, id) => {
  expect(uniqueExerciseId(title, taken)).toBe(id);
});
