/**
 * Stores a learner's answers to an assigned quiz or written exam as an entry in the saved progress's `runs` section.
 */
import * as z from 'zod/mini';
import { parseJson } from '../base/json.ts';
import type { Values } from '../progress/sections.ts';
import { type Answer, matchesQuestionType } from './grade.ts';
import type { LocalQuestion } from './local-question.ts';
import { answerSchema } from './saved-round.ts';

export interface QuestionWork {
  /** The answers given, by question key. */
  readonly answers: Readonly<Record<string, Answer>>;
  /** The position of the question that is shown. */
  readonly at: number;
  readonly flagged: readonly string[];
  /** Whether every question of the quiz is answered, or the exam was submitted. */
  readonly isFinished: boolean;
}

const answersSchema = z.record(z.string(), answerSchema);

export const readAnswers = ({ answers = '' }: Values['runs']) =>
  answersSchema.safeParse(parseJson(answers)).data ?? {};

/** Parses the work from its stored fields. An unreadable field counts as empty. */
export function readQuestionWork(fields: Values['runs'] = {}): QuestionWork {
  const { at = '', flagged = '', finished } = fields;
  return {
    answers: readAnswers(fields),
    at: /^\d+$/.test(at) ? Number(at) : 0,
    flagged: flagged.split(' ').filter(Boolean),
    isFinished: finished === 'yes',
  };
}

export function writeQuestionWork({ answers, at, flagged, isFinished }: QuestionWork): Values['runs'] {
  return {
    answers: JSON.stringify(answers),
    at: String(at),
    flagged: flagged.join(' '),
    finished: isFinished ? 'yes' : 'no',
  };
}

/**
 * Records a quiz answer unless the question already has one, even from another tab. `keys` lists all questions of the
 * quiz.
 */
export function withFirstAnswer(
  work: QuestionWork,
  keys: readonly string[],
  question: LocalQuestion,
  answer: Answer,
): QuestionWork {
  const first = work.answers[question.id];
  const answers = {
    ...work.answers,
    [question.id]: first && matchesQuestionType(question, first) ? first : answer,
  };
  return { ...work, answers, isFinished: keys.every((one) => one in answers) };
}
