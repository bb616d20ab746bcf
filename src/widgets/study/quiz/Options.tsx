/** The options of a choice question, numbered for keyboard shortcuts. After grading, each shows its explanation. */
import type { LocalOption } from '../../../course/quiz/local-question.ts';
import { shownOrder } from '../../../course/quiz/shuffle.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { ChoiceType, EntryProps } from './entry.ts';
import { withOption } from './model.ts';
import { quizTexts } from './texts.ts';

export function Options(props: EntryProps<ChoiceType, 'choice'>) {
  const { lang, question, seed, id, graded, onChange } = props;
  const { chosen } = props.answer;
  const allowsMultipleAnswers = question.type === 'multiple';
  const text = quizTexts(lang);
  return (
    <>
      {allowsMultipleAnswers ? <p class="question-hint">{text('multiple')}</p> : null}
      <ol class="quiz-options">
        {shownOrder(question, seed).map((optionIndex, at) => {
          const option = question.options[optionIndex];
          if (!option) return null;
          const isChosen = chosen.includes(optionIndex);
          return (
            <li key={optionIndex} data-state={graded ? stateOf(option, isChosen) : undefined}>
              <label class="question-option">
                <input
                  type={allowsMultipleAnswers ? 'checkbox' : 'radio'}
                  name={id}
                  value={optionIndex}
                  checked={isChosen}
                  disabled={graded !== undefined}
                  data-digit={at + 1}
                  onChange={() => onChange(withOption(chosen, optionIndex, allowsMultipleAnswers))}
                />
                <span class="quiz-digit" aria-hidden="true">
                  {at + 1}
                </span>
                <span>
                  <InlineMarkdown text={option.text} />
                </span>
              </label>
              {graded ? (
                <p class="quiz-why">
                  <strong>
                    {text(option.right ? 'isRight' : 'isWrong')}
                    {isChosen ? `, ${text('chosen')}` : ''}:
                  </strong>{' '}
                  <InlineMarkdown text={option.why} />
                </p>
              ) : null}
            </li>
          );
        })}
      </ol>
    </>
  );
}

function stateOf({ right }: LocalOption, isChosen: boolean): string {
  if (right) return 'right';
  return isChosen ? 'wrong' : 'rest';
}
