/** The options of a choice question, numbered for keyboard shortcuts. */
import { shownOrder } from '#course/quiz/shuffle.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { AnswerCard } from './AnswerCard.tsx';
import { optionState } from './answer-state.ts';
import type { ChoiceType, EntryProps } from './entry.ts';
import { withOption } from './model.ts';
import { quizTexts } from './texts.ts';

export function Options(props: EntryProps<ChoiceType, 'choice'>) {
  const lang = useLang();
  const { question, seed, id, graded, isRejected, onChange } = props;
  const { chosen } = props.answer;
  const allowsMultipleAnswers = question.type === 'multiple';
  return (
    <>
      {allowsMultipleAnswers && !graded ? <p class="question-hint">{quizTexts(lang)('multiple')}</p> : null}
      <div class="answer-cards">
        {shownOrder(question, seed).map((optionIndex, at) => {
          const option = question.options[optionIndex];
          if (!option) return null;
          const isChosen = chosen.includes(optionIndex);
          const isMarked = graded !== undefined || (isRejected && isChosen && !option.right);
          return (
            <AnswerCard
              key={optionIndex}
              text={option.text}
              state={isMarked ? optionState(option.right, isChosen) : undefined}
              why={graded && option.why}
            >
              <input
                type={allowsMultipleAnswers ? 'checkbox' : 'radio'}
                name={id}
                value={optionIndex}
                checked={isChosen}
                disabled={graded !== undefined}
                data-digit={at + 1}
                onChange={() => onChange(withOption(chosen, optionIndex, allowsMultipleAnswers))}
              />
              {graded ? null : (
                <span class="quiz-digit" aria-hidden="true">
                  {at + 1}
                </span>
              )}
            </AnswerCard>
          );
        })}
      </div>
    </>
  );
}
