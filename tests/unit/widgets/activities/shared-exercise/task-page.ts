/** Test helper that simulates the page of an assignment task, with in-memory storage instead of a browser. */
import { runWorkOf } from '#course/assignment/run-work.ts';
import { runSync } from '#course/base/task.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { SavedAttempt, StepsStore } from '#widgets/activities/shared-exercise/saved-attempt.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { quickSave } from '#widgets/workbench/scene/quick-save.ts';
import { openLab } from '../../../labs/learner.ts';

export const ATTEMPT_KEY = 'assignment:a/t1';

export function fakeBrowser() {
  let stored = null;
  const keep = (text) => {
    stored = text;
    return true;
  };
  const store = new ProgressStore(() => ({ load: () => stored, save: keep, subscribe: () => () => {} }));
  const attempt = new SavedAttempt(store, ATTEMPT_KEY);
  const fields = () => store.get('runs', ATTEMPT_KEY);

  /** Opens the page. It saves its state as `useExercise` does. */
  async function visit(lab) {
    let steps: StepsStore;
    const learner = await openLab(lab, attempt.saved(), undefined, (event) => steps.report(event));
    const { scene, controller, view } = learner;
    steps = new StepsStore(attempt, lab, scene);
    const save = () => steps.write({ run: quickSave(scene), ...controller.fields });
    const finishStep = () => {
      learner.solve();
      for (const question of view().questions) controller.settle(question.id, rightAnswer(question, 'de'));
      save();
    };
    return { ...learner, steps, save, finishStep };
  }
  return { store, attempt, visit, fields, work: () => runSync(runWorkOf(fields())) };
}
