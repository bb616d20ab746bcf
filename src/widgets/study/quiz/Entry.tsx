/** Renders the answer input for the question's type. */
import type { Answer } from '#course/quiz/grade.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { EntryProps } from './entry.ts';
import { MatchEntry } from './MatchEntry.tsx';
import { NumberEntry } from './NumberEntry.tsx';
import { Options } from './Options.tsx';
import { OrderEntry } from './OrderEntry.tsx';

export function Entry({ question, answer, ...props }: EntryProps<LocalQuestion['type'], Answer['kind']>) {
  switch (question.type) {
    case 'numeric':
      return answer.kind === 'number' ? <NumberEntry question={question} answer={answer} {...props} /> : null;
    case 'order':
      return answer.kind === 'order' ? <OrderEntry question={question} answer={answer} {...props} /> : null;
    case 'match':
      return answer.kind === 'match' ? <MatchEntry question={question} answer={answer} {...props} /> : null;
    case 'picture':
      throw new TypeError(`${question.id} is a picture question, which only QuestionForm can ask.`);
    default:
      return answer.kind === 'choice' ? <Options question={question} answer={answer} {...props} /> : null;
  }
}
