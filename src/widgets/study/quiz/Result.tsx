/** The result of a quiz round: the score, the missed questions and links to read about them. */
import { type Questions, type Round, wrongIds } from '../../../course/quiz/round.ts';
import { isQuizPassed, passMark } from '../../../course/record/progress.ts';
import type { Score } from '../../../course/record/sections.ts';
import type { Lang } from '../../../i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { NextStepButton } from '../progress/NextStepButton.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { quizTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly round: Round;
  readonly questions: Questions;
  readonly best: Score | undefined;
  /** The learner has read all lessons of the core, and this is its closing quiz. */
  readonly endsCore: boolean;
  readonly onRetry: () => void;
  readonly onRestart: () => void;
}

export function Result({ lang, round, questions, best, endsCore, onRetry, onRestart }: Props) {
  const text = quizTexts(lang);
  const wrong = wrongIds(round, questions).length;
  const missed = round.missed.flatMap((key) => questions.get(key) ?? []);
  const right = round.size - round.missed.length;
  const isPassed = isQuizPassed({ right, total: round.size });
  const hasEverPassed = isPassed || isQuizPassed(best);
  const needsRetry = wrong > 0 && !hasEverPassed;
  // Until the closing quiz is passed, it is the next step itself.
  const leadsOn = hasEverPassed || !endsCore;
  const titleOfPass = endsCore ? 'coreFinished' : isPassed ? 'passed' : 'result';
  return (
    <div class="quiz-result">
      <h2 class="quiz-result-title" tabIndex={-1}>
        {text(hasEverPassed ? titleOfPass : 'notPassed')}
      </h2>
      <p class="quiz-score">{text('score', { right, count: round.size })}</p>
      <p>
        {wrong === 0 ? text('allRight') : text.plural('stillWrong', wrong)}{' '}
        {best && best.right / best.total > right / round.size
          ? text('best', { right: best.right, count: best.total })
          : null}{' '}
        {hasEverPassed ? null : text('passMark', { count: passMark(round.size) })}
      </p>
      <div class="quiz-actions">
        {needsRetry ? (
          <Button isPrimary onClick={onRetry}>
            {text('retry')}
          </Button>
        ) : null}
        {leadsOn ? <NextStepButton lang={lang} isPrimary={!needsRetry} /> : null}
        {wrong > 0 && !needsRetry ? <Button onClick={onRetry}>{text('retry')}</Button> : null}
        <Button isPrimary={!leadsOn && !needsRetry} onClick={onRestart}>
          {text('restart')}
        </Button>
      </div>
      {missed.length > 0 ? (
        <details open={!hasEverPassed}>
          <summary>{text('missed')}</summary>
          <ul class="plain-list quiz-missed">
            {missed.map((question) => (
              <li key={question.id}>
                <p>
                  <InlineMarkdown text={question.question} />
                </p>
                <QuestionLinks lang={lang} question={question} />
              </li>
            ))}
          </ul>
          <p class="quiz-links">
            <a href={pagePath(lang, 'flash-cards')}>{text('cards')}</a>
          </p>
        </details>
      ) : null}
    </div>
  );
}
