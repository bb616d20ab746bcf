/** The props shared by the answer inputs of all question types. */
import type { Answer, SettledGrade } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';

export interface QuestionProps {
  /** Prefix of the fields' ids; unique on the page. */
  readonly id: string;
  readonly question: LocalQuestion;
  /** The random seed that determines the order of the options. */
  readonly seed: number;
}

export interface EntryProps<Type extends LocalQuestion['type'], Kind extends Answer['kind']>
  extends QuestionProps {
  readonly question: Extract<LocalQuestion, { type: Type }>;
  readonly answer: Extract<Answer, { kind: Kind }>;
  /** The answer's grade, set once the answer is final. The input is then read-only. */
  readonly graded: SettledGrade | undefined;
  /** Set after a wrong answer that may be retried. It marks the wrong choices and does not reveal the right one. */
  readonly isRejected?: boolean;
  readonly onChange: (answer: Answer) => void;
}

export type ChoiceType = 'single' | 'multiple' | 'read-output';
