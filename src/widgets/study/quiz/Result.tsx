/** The result of a quiz round: the score, the missed questions and links to read about them. */
import { type Questions, type Round, wrongIds } from '../../../course/quiz/round.ts';
import { isQuizPassed, PASS_PERCENT } from '../../../course/record/progress.ts';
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
  const needsRetry = wrong > 0 && !isPassed;
  const hasEverPassed = isPassed || isQuizPassed(best);
  const isEnd = endsCore && hasEverPassed;
  return (
    <div class="quiz-result">
      <h2 class="quiz-result-title" tabIndex={-1}>
        {text(isEnd ? 'coreFinished' : 'result')}
      </h2>
      <p class="quiz-score">{text('score', { right, count: round.size })}</p>
      <p>
        {wrong === 0 ? text('allRight') : text.plural('stillWrong', wrong)}{' '}
        {best && best.right / best.total > right / round.size
          ? text('best', { right: best.right, count: best.total })
          : null}{' '}
        {hasEverPassed ? null : text('passMark', { count: Math.ceil((round.size * PASS_PERCENT) / 100) })}
      </p>
      <div class="quiz-actions">
        {needsRetry ? (
          <Button isPrimary onClick={onRetry}>
            {text('retry')}
          </Button>
        ) : null}
        {/* The closing quiz is followed by the page's own ways on. */}
        {endsCore ? null : <NextStepButton lang={lang} isPrimary={!needsRetry} />}
        {wrong > 0 && !needsRetry ? <Button onClick={onRetry}>{text('retry')}</Button> : null}
        <Button isPrimary={endsCore && !hasEverPassed && !needsRetry} onClick={onRestart}>
          {text('restart')}
        </Button>
      </div>
      {missed.length > 0 ? (
        <>
          <h3>{text('missed')}</h3>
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
        </>
      ) : null}
    </div>
  );
}
