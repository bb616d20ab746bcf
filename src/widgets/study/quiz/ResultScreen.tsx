/** Renders the result of a quiz or practice round: the score, the weakest topic and one next step. */
import type { ComponentChildren, JSX } from 'preact';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import type { Lang } from '#i18n/language.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { pictureTexts } from '../pictures/texts.ts';
import './quiz.css';
import { quizTexts } from './texts.ts';

interface Topic {
  readonly name: string;
  /** Leads to the topic's lesson. */
  readonly href: string;
}

/** A picture question's topic is its family, and that of any other question is its lesson. */
export function topicOf(question: LocalQuestion, lang: Lang): Topic | undefined {
  const { place } = question;
  if (!place) return undefined;
  const [lesson = ''] = place.name.split(' › ');
  const name = question.type === 'picture' ? pictureTexts(lang)(`topic.${question.family}`) : lesson;
  return { name, href: pagePath(lang, place.slug) };
}

interface Props {
  readonly title?: string | undefined;
  readonly score: string;
  /** What the score means for the learner. */
  readonly outcome: string;
  /** Undefined if nothing was missed. */
  readonly weakest: Topic | undefined;
  readonly nextStep: ComponentChildren;
  readonly children: ComponentChildren;
}

export function ResultScreen({ title, score, outcome, weakest, nextStep, children }: Props): JSX.Element {
  const lang = useLang();
  return (
    <div class="quiz-result">
      {title ? <p class="question-hint">{title}</p> : null}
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
