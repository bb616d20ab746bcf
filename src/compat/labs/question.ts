/** Questions of labs: shaped and graded like those of the question bank, but what is right is computed, never typed. */

import type { QuestionBody } from '../../course/quiz/local-question.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { BothLanguages } from './screenplay.ts';

type KeyOf<Body> = Body extends QuestionBody ? Omit<Body, 'id' | 'lesson' | 'read' | 'question'> : never;

/** What kind of answer is wanted, what is right, and what is said to each answer. */
export type AnswerKey = KeyOf<QuestionBody>;

/** Something to work out, or to read off the cluster. */
export interface LabQuestion {
  readonly id: string;
  readonly question: BothLanguages;
  readonly key: (world: Readonly<ShellWorld>) => AnswerKey;
}

/** A question that needs no cluster. */
export interface PaperQuestion extends Pick<LabQuestion, 'id' | 'question'> {
  readonly key: () => AnswerKey;
}
