import { describe, expect, it } from 'vitest';
import { bindStandalone, readStandaloneExercise } from '../../../../src/course/maker/standalone-exercise.ts';
import {
  formTextsOf,
  rewriteId,
  rewriteTexts,
  uniqueExerciseId,
} from '../../../../src/course/maker/write-file.ts';
import { SCENARIOS } from './scenarios.ts';
import { check, fileOf, record } from './trainer.ts';

const recorded = await record(...SCENARIOS.service);
const wordsWith = (text) => ({ title: text, steps: [{ title: text, task: text, hints: text }] });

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

it.each([
  ['Größe prüfen!', [], 'groesse-pruefen'],
  ['3 nodes', ['nodes', 'nodes-2'], 'nodes-3'],
  ['集群', [], 'exercise'],
])('the title %s gets a free id', (title, taken, id) => {
  expect(uniqueExerciseId(title, taken)).toBe(id);
});
