/** The progress of a paper lab. The learner record keeps it, for both languages. */
import { useLayoutEffect, useState } from 'preact/hooks';
import { type LabEvent, withLabEvent } from '../../../course/exercise/credit.ts';
import { type LabProgress, readProgress, writeProgress } from '../../../course/exercise/progress.ts';
import type { AskedStep } from '../../../course/lab/paper.ts';
import { firstPart, keepPart } from '../../ui/frame/kept-part.ts';
import { recordStore } from '../../ui/record/store.ts';

const FRESH = readProgress();

/** Moves on when every question of the current step is answered. */
function advance(steps: readonly AskedStep[], progress: LabProgress): LabProgress {
  const isDone = steps[progress.step]?.questions.every(({ id }) => progress.answered.includes(id)) ?? true;
  return isDone ? { ...FRESH, step: Math.min(progress.step + 1, steps.length) } : progress;
}

export function usePaperProgress(id: string, name: string, steps: readonly AskedStep[]) {
  const [progress, setProgress] = useState(FRESH);
  useLayoutEffect(() => {
    const part = firstPart(name);
    if (part.kind === 'fields') setProgress(advance(steps, readProgress(part.fields)));
  }, [name]);
  const save = (next: LabProgress) => {
    setProgress(next);
    keepPart(name, writeProgress(next), true);
  };
  const report = (event: LabEvent) =>
    recordStore.update((record) => withLabEvent(record, { id, steps }, event, Date.now()));
  return {
    progress,
    answer: (question: string) => {
      const step = steps[progress.step]?.id ?? '';
      const next = advance(steps, { ...progress, answered: [...progress.answered, question] });
      report({ kind: 'done', step, question });
      if (next.step > progress.step) report({ kind: 'done', step });
      save(next);
    },
    showHint: () => {
      report({ kind: 'hint' });
      save({ ...progress, hints: progress.hints + 1 });
    },
    countSolution: () => report({ kind: 'solution' }),
    restart: () => save(FRESH),
  };
}
