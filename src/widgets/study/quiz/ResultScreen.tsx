/** The screen after the last question: the score, the weakest topic and one next step. */
import type { ComponentChildren, JSX } from 'preact';
import type { Lang } from '../../../i18n/language.ts';
import './quiz.css';
import { quizTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly score: string;
  /** What the score means for the learner. */
  readonly outcome: string;
  /** Undefined if nothing was missed. `href` leads to the topic's lesson. */
  readonly weakest: { readonly name: string; readonly href: string } | undefined;
  readonly nextStep: ComponentChildren;
  readonly children: ComponentChildren;
}

export function ResultScreen({ lang, score, outcome, weakest, nextStep, children }: Props): JSX.Element {
  return (
    <div class="quiz-result">
      <h2 class="quiz-result-title" tabIndex={-1}>
        {score}
      </h2>
      <p class="quiz-score">{outcome}</p>
      {weakest ? (
        <p class="quiz-weakest">
          {quizTexts(lang)('weakest')} <a href={weakest.href}>{weakest.name}</a>
        </p>
      ) : null}
      {children}
      <div class="quiz-actions">{nextStep}</div>
    </div>
  );
}
