/**
 * Tracks the progress of a paper lab (questions only, no simulated cluster). It is saved in the saved progress and
 * shared by both languages.
 */

import { useLayoutEffect, useState } from 'preact/hooks';
import { type LabEvent, withLabEvent } from '#course/exercise/credit.ts';
import type { Step } from '#course/exercise/exercise.ts';
import {
  NO_PROGRESS,
  type Progress,
  readProgress,
  type StepOrder,
  writeProgress,
} from '#course/exercise/progress.ts';
import type { HelpKind } from '#course/progress/help.ts';
import type { Answer } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { initialPart, pageWork, savedFields, savePart } from '../../ui/frame/saved-part.ts';
import { Ownership } from '../../ui/progress/ownership.ts';
import { progressStore } from '../../ui/progress/store.ts';
import type { AttemptStore } from '../../workbench/useExercise.ts';

/** A step whose questions and answers were computed at build time. */
export interface PaperStep extends Pick<Step, 'id' | 'title' | 'task' | 'done' | 'hints'> {
  readonly questions: readonly LocalQuestion[];
}

export interface PaperSteps extends StepOrder {
  readonly steps: readonly PaperStep[];
}

/** Saves the progress and receives the learner's actions. */
export interface PaperStore extends AttemptStore {
  report(event: LabEvent): void;
}

/** Counts the questions answered so far. An import compares this, because it does not know the order of the steps. */
function solvedIn(fields: Fields, order: PaperSteps): number {
  const { step, answered } = readProgress(fields, order);
  return order.steps.slice(0, step).flatMap(({ questions }) => questions).length + answered.length;
}

function courseStore(id: string, name: string, order: PaperSteps): PaperStore {
  const { steps } = order;
  return {
    ...pageWork(name, true),
    read() {
      const part = initialPart(name);
      return part.kind === 'fields' ? part.fields : undefined;
    },
    write(fields) {
      const solved = solvedIn(fields, order);
      // Work from a link stays in this tab until it has come as far as the learner's own.
      savePart(
        name,
        { ...fields, solved: String(solved) },
        solved >= solvedIn(savedFields(name) ?? {}, order),
      );
    },
    report: (event) =>
      progressStore.update((record) => withLabEvent(record, { id, steps }, event, Date.now())),
  };
}

/** Finishes the current step when all its questions are answered. */
function advance(steps: readonly PaperStep[], progress: Progress): Progress {
  const isDone = steps[progress.step]?.questions.every(({ id }) => progress.answered.includes(id));
  return isDone ? { ...NO_PROGRESS, step: progress.step + 1, result: progress.step } : progress;
}

export function usePaperProgress(id: string, name: string, order: PaperSteps, customStore?: PaperStore) {
  const { steps } = order;
  const [progress, setProgress] = useState(NO_PROGRESS);
  const [opened, setOpened] = useState<{ readonly store: PaperStore; readonly ownership: Ownership }>();
  useLayoutEffect(() => {
    const store = customStore ?? courseStore(id, name, order);
    const ownership = new Ownership(store);
    setOpened({ store, ownership });
    const fields = store.read();
    if (fields) setProgress(advance(steps, readProgress(fields, order)));
    return ownership.watch();
  }, [name]);
  const save = (next: Progress) => {
    setProgress(next);
    opened?.ownership.write(() => opened.store.write(writeProgress(next, order)));
  };
  const report = (event: LabEvent) => opened?.ownership.write(() => opened.store.report(event));
  return {
    progress,
    ownership: opened?.ownership,
    answer: (question: string, answer: Answer) => {
      const step = steps[progress.step]?.id ?? '';
      const next = advance(steps, { ...progress, answered: [...progress.answered, question] });
      report({ kind: 'done', step, question, answer });
      if (next.step > progress.step) report({ kind: 'done', step });
      save(next);
    },
    next: () => save({ ...progress, result: undefined }),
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
