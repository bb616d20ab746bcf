/**
 * The feedback on an ordering or matching question: for each row, the learner's choice, the correct entry and the
 * reason.
 */
import type { SettledGrade } from '../../../course/quiz/grade.ts';
import type { Lang } from '../../../i18n/language.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { AnswerCard } from './AnswerCard.tsx';
import { optionState } from './answer-state.ts';
import { quizTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly graded: SettledGrade;
}

export function RowFeedback({ lang, graded }: Props) {
  return (
    <div class="answer-cards">
      {graded.notes.map(({ label, text, chosen, isRight, why }, at) => (
        <AnswerCard
          key={text}
          lang={lang}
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
