/** Every question of a submitted attempt, with the answer that was given and the explanation. */
import { Check, Minus, X } from 'lucide-preact';
import { useState } from 'preact/hooks';
import type { Attempt } from '../../../course/exam/attempt.ts';
import { isSkipped } from '../../../course/quiz/grade.ts';
import type { LocalQuestion } from '../../../course/quiz/local-question.ts';
import { QuestionReview } from '../../study/quiz/QuestionReview.tsx';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { examTexts } from './texts.ts';
import { WithQuestions } from './WithQuestions.tsx';

interface Props {
  readonly lang: Lang;
  readonly attempt: Attempt;
}

const ICONS = { right: Check, wrong: X, skipped: Minus };

function Item({ lang, attempt, question }: Props & { readonly question: LocalQuestion }) {
  const text = examTexts(lang);
  const [isOpen, setOpen] = useState(false);
  const number = attempt.questions.indexOf(question.id) + 1;
  const isRight = !attempt.written?.missed.includes(question.id);
  const miss = isSkipped(question, attempt.answers[question.id]) ? 'skipped' : 'wrong';
  const result = isRight ? 'right' : miss;
  const Icon = ICONS[result];
  return (
    <li data-right={isRight}>
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          <Icon />
          <span>
            {`${number}. `}
            <strong class={result === 'skipped' ? undefined : 'sr-only'}>{text(result)} </strong>
            <Words text={question.question} />
          </span>
        </summary>
        {isOpen ? (
          <div class="quiz">
            <QuestionReview
              {...{ lang, question }}
              id={`review-${number}`}
              seed={attempt.seed}
              label={text('question', { number })}
              answer={attempt.answers[question.id]}
            />
          </div>
        ) : null}
      </details>
    </li>
  );
}

export function Review({ lang, attempt, modules }: Props & { readonly modules?: readonly string[] }) {
  const text = examTexts(lang);
  const missed = attempt.written?.missed ?? [];
  const [showsAll, setShowsAll] = useState(missed.length === 0);
  return (
    <section class="exam-review">
      <h2>{text('review')}</h2>
      <Checkbox label={text('showAll')} value={showsAll} onChange={setShowsAll} />
      <WithQuestions lang={lang} keys={attempt.questions} modules={modules}>
        {(questions) => (
          <ul>
            {(showsAll ? attempt.questions : missed)
              .flatMap((key) => questions.get(key) ?? [])
              .map((question) => (
                <Item key={question.id} {...{ lang, attempt, question }} />
              ))}
          </ul>
        )}
      </WithQuestions>
    </section>
  );
}
