/** Labs that were written for a release still load and play, unchanged. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { adaptLab } from '../../../src/compat/labs/adapter.ts';
import { findTypeScriptLabs } from '../../../src/compat/labs/find.ts';
import { Attempt } from '../../../src/course/exercise/attempt.ts';
import { referencedSetup } from '../../../src/course/exercise/play.ts';
import { playExercise } from '../../../src/course/maker/check-file.ts';
import { simulationTarget } from '../../../src/course/script/target.ts';
import { loadSimulation } from '../../../src/course/start/simulation.ts';
import { compileSource, readExercise } from '../../../src/site/exercises/files.ts';
import { releasedEntries } from '../../released/samples.ts';
import { expectValidQuestion } from '../labs/valid-question.ts';

const SAMPLES = 'tests/released/labs';
const root = mkdtempSync(join(tmpdir(), 'released-labs-'));
const labs = join(root, 'labs');
afterAll(() => rmSync(root, { recursive: true }));

mkdirSync(labs);
symlinkSync(resolve('src'), join(root, 'src'));
for (const name of readdirSync('labs')) symlinkSync(resolve('labs', name), join(labs, name));
for (const name of readdirSync(SAMPLES))
  cpSync(join(SAMPLES, name), join(labs, name.replace('.txt', ''), 'lab.ts'));
const found = findTypeScriptLabs(labs);

it('finds each released lab by its folder, with the lesson that shows its card', () => {
  expect(found.map(({ id, lesson }) => `${id} ${lesson}`).sort()).toEqual([
    'L1.4 L1.4',
    'L4.2 L4.2',
    'LAB-01 L1.1',
    'LAB-02 L1.3',
  ]);
});

it.each(found)('$folder is solved', async ({ folder }) => {
  const exercise = adaptLab((await import(join(labs, folder, 'lab.ts'))).lab, 'de');
  const start = exercise.start ?? { cluster: 'pair' };
  const simulation = await loadSimulation(start, async (reference) => referencedSetup(exercise, reference));
  const attempt = new Attempt(exercise, simulationTarget(simulation));
  attempt.begin();
  for (const _ of exercise.steps) {
    expect(attempt.advance()).toBe(false);
    expect(attempt.solve()).toBeUndefined();
    for (const question of attempt.evaluate().questions) {
      expectValidQuestion(question, 'de');
      attempt.markAnswered(question.id);
    }
    expect(attempt.advance()).toBe(true);
  }
});

it.each(releasedEntries<string[]>('lab-imports'))(
  '%s still exports the names that released labs import',
  async (path, names) => {
    expect(Object.keys(await import(resolve(path)))).toEqual(expect.arrayContaining(names));
  },
);

it('plays an exercise with its checks.ts of 0.3.0', async () => {
  const file = join(mkdtempSync(join(labs, 'checks-')), 'checks.ts');
  cpSync('tests/released/checks-17908dc5.txt', file);
  const source = readExercise('labs/build-dual-node');
  expect(await playExercise(source.file, compileSource(source, 'en'), await import(file))).toEqual([]);
});
