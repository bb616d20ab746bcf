/**
 * Lab questions. They are structured and graded like those of the question bank, but the correct answer is computed
 * instead of hard-coded.
 */

import type { QuestionBody } from '../../course/quiz/local-question.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { BothLanguages } from './screenplay.ts';

type KeyOf<Body> = Body extends QuestionBody ? Omit<Body, 'id' | 'lesson' | 'read' | 'question'> : never;

/** A question's answer type, its correct answer and the feedback for each answer. */
export type AnswerKey = KeyOf<QuestionBody>;

/** A question whose answer is calculated or read from the cluster. */
export interface LabQuestion {
  readonly id: string;
  readonly question: BothLanguages;
  readonly key: (world: Readonly<ShellWorld>) => AnswerKey;
}

/** A question that needs no cluster. */
export interface PaperQuestion extends Pick<LabQuestion, 'id' | 'question'> {
  readonly key: () => AnswerKey;
}
