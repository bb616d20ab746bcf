import type { Attempt } from '#course/exam/attempt.ts';
import type { QuestionWork } from '#course/quiz/question-work.ts';
import type { Questions } from '#course/quiz/round.ts';

/** The props shared by an assigned quiz and an assigned exam: the questions and the learner's answers. */
export interface QuestionSheet {
  /** The assigned questions that this version of the course has. */
  readonly keys: readonly string[];
  readonly questions: Questions;
  readonly seed: number;
  readonly work: QuestionWork;
  /** Updates the work. The callback receives the latest state, including changes from other tabs. */
  readonly change: (change: (work: QuestionWork) => QuestionWork) => void;
  /** The URL of the assignment's overview. */
  readonly backHref: string;
}

/** Converts the work to the `Attempt` that the exam components expect. The result is never stored. */
export function attemptOf({ keys, seed }: QuestionSheet, { answers, at, flagged }: QuestionWork): Attempt {
  return { version: 2, startedAt: 0, questions: keys, seed, answers, at, flagged };
}
