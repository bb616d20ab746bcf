/** Questions about something the learner observes. The right answer is read from the cluster. */

import type { ShellWorld } from '../../shell/types.ts';
import { option } from './options.ts';
import type { AnswerKey, LabQuestion } from './question.ts';
import type { BothLanguages } from './screenplay.ts';

type Read<Value> = (world: Readonly<ShellWorld>) => Value;

/**
 * Creates a single-choice question. `where` is shown after any answer, so it should say where to look without
 * revealing the result.
 */
export function choice(
  id: string,
  question: BothLanguages,
  options: Read<readonly (readonly [text: BothLanguages, isRight: boolean])[]>,
  where: BothLanguages,
): LabQuestion {
  return {
    id,
    question,
    key: (world) => ({
      type: 'single',
      options: options(world).map(([text, isRight]) => option(text, isRight, where)),
    }),
  };
}

export function yesOrNo(
  id: string,
  question: BothLanguages,
  isYes: Read<boolean>,
  where: BothLanguages,
): LabQuestion {
  return choice(
    id,
    question,
    (world) => [
      [{ de: 'Ja', en: 'Yes' }, isYes(world)],
      [{ de: 'Nein', en: 'No' }, !isYes(world)],
    ],
    where,
  );
}

/** Creates a question that asks for a number in a command's output. `why` is shown after the right answer. */
export function reading(
  id: string,
  question: BothLanguages,
  answer: Read<Extract<AnswerKey, { type: 'numeric' }>['answer']>,
  why: BothLanguages,
): LabQuestion {
  return { id, question, key: (world) => ({ type: 'numeric', answer: answer(world), why, errors: [] }) };
}
