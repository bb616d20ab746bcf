import { expect, test } from 'vitest';
import { revisionIn } from '#course/exercise/revision.ts';
import { loadExercise } from '#site/exercises/index.ts';
import runs from '../../released/unfinished-labs.json' with { type: 'json' };
import { openLab } from '../labs/learner.ts';

test.each(runs)('an unfinished run of $lab resumes at its step', async ({ lab: id, current, fields }) => {
  // The page, too, continues a saved run in the revision that it began in.
  const lab = await loadExercise(id, 'en', {}, revisionIn({ ...fields }));
  const { view, scene } = await openLab(lab, fields);
  expect(scene.notice.value).toBeUndefined();
  expect(lab.steps[view().stepIndex]?.id).toBe(current);
  expect(view().hints).toBe(1);
});
