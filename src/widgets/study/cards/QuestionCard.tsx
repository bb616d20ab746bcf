/** A missed question as a flash card. The learner answers it again, and the answer takes the place of a rating. */
import { useState } from 'preact/hooks';
import type { Grade } from '../../../course/cards/schedule.ts';
import type { Answer } from '../../../course/quiz/grade.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import type { Lang } from '../../../i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { QuestionForm } from '../quiz/QuestionForm.tsx';
import { ratingOf } from './model.ts';
import { cardTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly question: LocalQuestion;
  /** Shuffles the options, so that the position of the right one cannot be learned. */
  readonly seed: number;
  readonly nextDueTexts: Readonly<Record<Grade, string>>;
  readonly onGrade: (grade: Grade) => void;
}

export function QuestionCard({ lang, question, seed, nextDueTexts, onGrade }: Props) {
  const text = cardTexts(lang);
  const [answer, setAnswer] = useState<Answer>();
  const rating = ratingOf(question, answer);
  return (
    <div class="card">
      <QuestionForm
        lang={lang}
        question={question}
        seed={seed}
        id="card-question"
        label={text('missed')}
        settled={answer}
        onSettle={setAnswer}
      >
        <Button isPrimary onClick={({ detail }) => detail <= 1 && onGrade(rating)}>
          {text('next', { when: nextDueTexts[rating] })}
        </Button>
      </QuestionForm>
    </div>
  );
}
