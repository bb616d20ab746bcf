/** The progress of a paper lab. The learner record keeps it, for both languages. */

import { useLayoutEffect, useState } from 'preact/hooks';
import { type LabEvent, withLabEvent } from '../../../course/exercise/credit.ts';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { HelpKind } from '../../../course/exercise/help.ts';
import {
  NO_PROGRESS,
  type Progress,
  readProgress,
  type StepOrder,
  writeProgress,
} from '../../../course/exercise/progress.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import { firstPart, keepPart } from '../../ui/frame/kept-part.ts';
import { recordStore } from '../../ui/record/store.ts';

/** A step with its answers, which the build has worked out. */
export interface AskedStep extends Pick<Step, 'id' | 'title' | 'task' | 'done' | 'hints'> {
  readonly questions: readonly LocalQuestion[];
}

export interface PaperSteps extends StepOrder {
  readonly steps: readonly AskedStep[];
}

/** Moves on when every question of the current step is answered. */
function advance(steps: readonly AskedStep[], progress: Progress): Progress {
  const isDone = steps[progress.step]?.questions.every(({ id }) => progress.answered.includes(id)) ?? true;
  return isDone ? { ...NO_PROGRESS, step: Math.min(progress.step + 1, steps.length) } : progress;
}

export function usePaperProgress(id: string, name: string, order: PaperSteps) {
  const { steps } = order;
  const [progress, setProgress] = useState(NO_PROGRESS);
  useLayoutEffect(() => {
    const part = firstPart(name);
    if (part.kind === 'fields') setProgress(advance(steps, readProgress(part.fields, order)));
  }, [name]);
  const save = (next: Progress) => {
    setProgress(next);
    keepPart(name, writeProgress(next, order), true);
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
      report({ kind: 'hints' });
      save({ ...progress, hints: progress.hints + 1 });
    },
    countHelp: (kind: HelpKind) => report({ kind }),
    restart: () => {
      if (progress.step + progress.answered.length > 0) report({ kind: 'resets' });
      save(NO_PROGRESS);
    },
  };
}
