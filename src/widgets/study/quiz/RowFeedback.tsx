/**
 * The feedback on an ordering or matching question: for each row, the learner's choice, the correct entry and the
 * reason.
 */
import type { SettledGrade } from '#course/quiz/grade.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { AnswerCard } from './AnswerCard.tsx';
import { optionState } from './answer-state.ts';
import { quizTexts } from './texts.ts';

export function RowFeedback({ graded }: { readonly graded: SettledGrade }) {
  const lang = useLang();
  return (
    <div class="answer-cards">
      {graded.notes.map(({ label, text, chosen, isRight, why }, at) => (
        <AnswerCard
          key={text}
          part={label ?? quizTexts(lang)('step', { n: at + 1 })}
          text={chosen || text}
          state={chosen ? optionState(isRight, true) : 'missed'}
          solution={chosen && !isRight ? text : undefined}
          why={why}
        />
      ))}
      <p class="answer-why">
        <InlineMarkdown text={graded.why} />
      </p>
    </div>
  );
}
