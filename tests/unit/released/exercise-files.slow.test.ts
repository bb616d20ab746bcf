/** The exercises that trainers saved still have their texts and build their cluster. */
import { test } from 'vitest';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { openLab } from '../labs/learner.ts';
import { OPENED } from './opened.ts';
import { answersOf, expectTexts, withoutMarkup } from './support.ts';

test.each(OPENED.exercises)('$name', async (sample) => {
  const exercise = bindStandalone(readStandaloneExercise(sample.file.text).file, 'en', {});
  const { scene } = await openLab(exercise);
  expectTexts(
    [exercise.title, withoutMarkup(exercise.steps[0].task), answersOf(scene, sample)].join('\n'),
    sample,
  );
});
