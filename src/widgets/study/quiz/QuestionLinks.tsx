/** Links shown after an answer: to the section that teaches the topic, and to the scenario in the sandbox. */
import type { ComponentChildren, JSX } from 'preact';
import type { LocalQuestion } from '#course/quiz/local-question.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { quizTexts } from './texts.ts';

interface Props {
  readonly question: LocalQuestion;
  /** Stands before the links. */
  readonly children?: ComponentChildren;
}

export function QuestionLinks({ question, children }: Props): JSX.Element | null {
  const lang = useLang();
  const { place, anchor, watch } = question;
  const text = quizTexts(lang);
  if (!place && !watch && !children) return null;
  return (
    <p class="quiz-links">
      {children}
      {watch ? (
        <a href={`${pagePath(lang, 'sandbox')}${watch}`} target="_blank" rel="noopener">
          {text('watch')} <span class="sr-only">({text('newTab')})</span>
        </a>
      ) : null}
      {place ? (
        <a href={`${pagePath(lang, place.slug)}${anchor}`} title={place.name}>
          {question.type === 'picture' ? text('readWhy') : text('readAt', { place: place.name })}
        </a>
      ) : null}
    </p>
  );
}
