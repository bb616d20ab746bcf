/** Every question of a finished test, with the answer that was given and the explanation. */
import { Check, Minus, X } from 'lucide-preact';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type Answer, finalGrade, isSkipped } from '#course/quiz/grade.ts';
import { moduleOfKey } from '#course/quiz/key.ts';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import './answer-review.css';
import { Verdict } from './AnswerCard.tsx';
import type { QuestionProps } from './entry.ts';
import { QuestionFields } from './QuestionFields.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { quizTexts } from './texts.ts';
import { WithQuestions } from './WithQuestions.tsx';

interface Props {
  readonly keys: readonly string[];
  readonly missed: readonly string[];
  readonly seed: number;
  /** The given answers, by question key. Undefined for an older placement test, which stored only the verdicts. */
  readonly answers: Readonly<Record<string, Answer>> | undefined;
  /** The keys of the skipped questions. Defaults to those without an answer. */
  readonly unanswered?: readonly string[];
  /** The modules that the keys may come from. Defaults to all modules named in the keys. */
  readonly modules?: readonly string[];
}

const ICONS = { right: Check, wrong: X, skipped: Minus };

interface QuestionReviewProps extends QuestionProps {
  readonly label: string;
  /** The learner's answer; undefined if the question was skipped. */
  readonly answer: Answer | undefined;
  /** The verdict to show for an older result that stored only the verdict, not the answer. */
  readonly storedVerdict?: 'right' | 'wrong' | undefined;
}

/** A question whose answer is final: the verdict, the correct answer and the reasons. */
export function QuestionReview(props: QuestionReviewProps) {
  const lang = useLang();
  const { question, storedVerdict } = props;
  const answer = isSkipped(question, props.answer) ? undefined : props.answer;
  const graded = finalGrade(question, answer, lang);
  const verdict = answer ? graded.verdict : storedVerdict;
  return (
    <div class="question" data-verdict={storedVerdict ?? graded.verdict}>
      <QuestionFields {...props} answer={answer} graded={graded} onChange={() => undefined}>
        <Verdict verdict={verdict} hint={verdict ? undefined : quizTexts(lang)('unanswered')} />
      </QuestionFields>
      <QuestionLinks question={question} />
    </div>
  );
}

function Item({
  keys,
  missed,
  seed,
  answers,
  unanswered,
  question,
}: Props & { readonly question: LocalQuestion }): JSX.Element {
  const text = quizTexts(useLang());
  const [isOpen, setOpen] = useState(false);
  const number = keys.indexOf(question.id) + 1;
  const answer = answers?.[question.id];
  const miss = (unanswered?.includes(question.id) ?? isSkipped(question, answer)) ? 'skipped' : 'wrong';
  const result = missed.includes(question.id) ? miss : 'right';
  const Icon = ICONS[result];
  return (
    <li data-result={result}>
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          <Icon />
          <span>
            {`${number}. `}
            <strong class={result === 'skipped' ? undefined : 'sr-only'}>{text(`review.${result}`)} </strong>
            <InlineMarkdown text={question.question} />
          </span>
        </summary>
        {isOpen ? (
          <div class="quiz">
            <QuestionReview
              question={question}
              seed={seed}
              answer={answer}
              id={`review-${number}`}
              label={text('review.question', { number })}
              storedVerdict={answers || result === 'skipped' ? undefined : result}
            />
          </div>
        ) : null}
      </details>
    </li>
  );
}

export function AnswerReview(props: Props): JSX.Element {
  const { keys, missed, modules = [...new Set(keys.map(moduleOfKey))] } = props;
  const text = quizTexts(useLang());
  const [showsAll, setShowsAll] = useState(missed.length === 0);
  return (
    <section class="answer-review">
      <h2>{text('review.title')}</h2>
      <Checkbox label={text('review.showAll')} value={showsAll} onChange={setShowsAll} />
      <WithQuestions keys={keys} modules={modules}>
        {(questions) => (
          <ul class="plain-list">
            {keys
              .filter((key) => showsAll || missed.includes(key))
              .flatMap((key) => questions.get(key) ?? [])
              .map((question) => (
                <Item key={question.id} {...props} question={question} />
              ))}
          </ul>
        )}
      </WithQuestions>
    </section>
  );
}
