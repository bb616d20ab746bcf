import type { Attempt } from '../../../../../course/exam/attempt.ts';
import type { QuestionWork } from '../../../../../course/quiz/question-work.ts';
import type { Questions } from '../../../../../course/quiz/round.ts';
import type { Lang } from '../../../../../i18n/texts.ts';
import type { ModuleTitles } from '../../../exam/module-names.ts';

/** What a quiz and an exam draw work on. */
export interface Sheet {
  readonly lang: Lang;
  /** The assigned questions that this version of the course has. */
  readonly keys: readonly string[];
  readonly questions: Questions;
  readonly seed: number;
  readonly work: QuestionWork;
  /** The function gets the latest work, including that of other tabs. */
  readonly change: (change: (work: QuestionWork) => QuestionWork) => void;
  readonly modules: ModuleTitles;
  /** Leads back to the assignment. */
  readonly backHref: string;
}

/** The work in the form that the exam's components show. It is never stored as an attempt. */
export function attemptOf({ keys, seed }: Sheet, { answers, at, flagged }: QuestionWork): Attempt {
  return { version: 2, startedAt: 0, questions: keys, seed, answers, at, flagged };
}
