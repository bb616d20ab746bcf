import { expect } from 'vitest';
import { revisionIn } from '#course/exercise/revision.ts';
import { CATALOG, labName } from '#site/exercises/index.ts';
import type { Fields } from '#widgets/ui/frame/fragment.ts';
import { loadExercise } from '#widgets/workbench/exercises.ts';
import type { Sample } from '../../released/samples.ts';
import { openLab } from '../labs/learner.ts';

/** Opens a lab with saved fields as its page does, and checks that it shows the sample's step and no notice. */
export async function continueLab(name: string, fields: Fields, { expected: { kept } }: Sample) {
  const { id } = CATALOG.find((entry) => labName(entry.id) === name);
  const lab = await loadExercise(id, 'en', {}, revisionIn(fields));
  const { view, scene } = await openLab(lab, fields, undefined, undefined, false);
  expect(scene.notice.value).toBeUndefined();
  if (kept.step) expect(view().openIndex + 1).toBe(Number(kept.step));
  else expect(lab.steps[view().stepIndex].id).toBe(fields.step);
  return scene;
}
