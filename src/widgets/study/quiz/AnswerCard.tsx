/**
 * The answer card and the verdict of every question: in lessons, quizzes, labs, drills and the exam. The styles are
 * in the site's question.css, because lessons render these components without hydration.
 */
import type { ComponentChildren } from 'preact';
import type { Grade } from '#course/quiz/grade.ts';
import { announced } from '../../ui/announce/announced.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { AnswerState } from './answer-state.ts';
import { quizTexts } from './texts.ts';

interface Props {
  readonly text: string;
  /** Undefined before grading, and for the options that need no comment. */
  readonly state?: AnswerState | undefined;
  /** The words before the text. They default to the name of the state. */
  readonly mark?: string | undefined;
  /** What the card answers, if the question has several parts: a step, or the left side of a pair. */
  readonly part?: string | undefined;
  /** The reason. It is hidden while the card has no state. */
  readonly why?: string | undefined;
  /** The correct answer for this part, shown if the state is `wrong`. */
  readonly solution?: string | undefined;
  /** The form control, which the text labels. */
  readonly children?: ComponentChildren;
}

export function AnswerCard({ text, state, mark, part, why, solution, children }: Props) {
  const texts = quizTexts(useLang());
  const Line = children ? 'label' : 'div';
  return (
    <div class="answer-card" data-state={state}>
      {part ? (
        <p class="answer-part">
          <InlineMarkdown text={part} />
        </p>
      ) : null}
      <Line class="answer-line">
        <span>
          <strong class="answer-mark">{mark ?? (state && texts(`mark.${state}`))}</strong>{' '}
          <span class="answer-text">
            <InlineMarkdown text={text} />
          </span>
        </span>
        {children}
      </Line>
      {solution ? (
        <p class="answer-solution" hidden={state !== 'wrong'}>
          <strong>{texts('mark.missed')}</strong> <InlineMarkdown text={solution} />
        </p>
      ) : null}
      {why ? (
        <p class="answer-why" hidden={!state}>
          <InlineMarkdown text={why} />
        </p>
      ) : null}
    </div>
  );
}

interface VerdictProps {
  readonly id?: string;
  readonly verdict?: Grade['verdict'] | undefined;
  /** A hint after the verdict, or the reason why there is no verdict. */
  readonly hint?: string | undefined;
}

/** The verdict above the cards. Render it before there is a verdict, so that screen readers announce it. */
export function Verdict({ id, verdict, hint }: VerdictProps) {
  const lang = useLang();
  return (
    <p class="question-verdict" id={id} role="status" {...announced} data-state={verdict}>
      {verdict === 'right' || verdict === 'wrong' ? <strong>{quizTexts(lang)(verdict)}</strong> : null}
      {hint ? <InlineMarkdown text={` ${hint}`} /> : null}
    </p>
  );
}
