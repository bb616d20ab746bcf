import { expect, test } from 'vitest';
import { loadExercise } from '../../../src/site/exercises/index.ts';
import runs from '../../released/unfinished-labs.json' with { type: 'json' };
import { openLab } from '../labs/learner.ts';

test.each(runs)('an unfinished run of $lab resumes at its step', async ({ lab: id, current, fields }) => {
  const lab = await loadExercise(id);
  const { view, scene } = await openLab(lab, fields);
  expect(scene.notice.value).toBeUndefined();
  expect(lab.steps[view().stepIndex]?.id).toBe(current);
  expect(view().hints).toBe(1);
});
