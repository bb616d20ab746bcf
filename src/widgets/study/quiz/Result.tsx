/** The result of a quiz round. The missed questions are folded, with links to read about them. */
import type { JSX } from 'preact';
import { isQuizPassed, passMark } from '#course/progress/progress.ts';
import type { Score } from '#course/progress/sections.ts';
import { type Questions, type Round, wrongIds } from '#course/quiz/round.ts';
import { weakestTopic } from '#course/quiz/weakest-topic.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { NextStepButton } from '../progress/NextStepButton.tsx';
import { QuestionLinks } from './QuestionLinks.tsx';
import { ResultScreen, topicOf } from './ResultScreen.tsx';
import { quizTexts } from './texts.ts';

interface Props {
  /** Names the quiz where the page's title does not. */
  readonly title: string | undefined;
  readonly round: Round;
  readonly questions: Questions;
  readonly best: Score | undefined;
  /** The learner has read all lessons of the short course, and this is its closing quiz. */
  readonly endsShortCourse: boolean;
  readonly onRetry: () => void;
  readonly onRestart: () => void;
  readonly onClose: (() => void) | undefined;
}

export function Result(props: Props): JSX.Element {
  const lang = useLang();
  const { title, round, questions, best, endsShortCourse, onRetry, onRestart, onClose } = props;
  const text = quizTexts(lang);
  const questionsOf = (keys: readonly string[]) => keys.flatMap((key) => questions.get(key) ?? []);
  const missed = questionsOf(round.missed);
  const weakest = weakestTopic(questionsOf([...new Set([...round.missed, ...round.queue])]), round.missed);
  const right = round.size - round.missed.length;
  const isPassed = isQuizPassed({ right, total: round.size });
  const hasEverPassed = isPassed || isQuizPassed(best);
  const wrong = wrongIds(round, questions).length;
  const canRetry = wrong > 0;
  const needsRetry = canRetry && !hasEverPassed;
  // Until the closing quiz is passed, it is the next step itself.
  const needsRestart = endsShortCourse && !hasEverPassed && !needsRetry;
  const bestText = best ? text('best', { right: best.right, count: best.total }) : '';
  const passText = endsShortCourse ? text('coreFinished') : isPassed ? text('passed') : bestText;
  const action = (
    label: 'retry' | 'restart' | 'back',
    onClick: () => void,
    isPrimary = false,
  ): JSX.Element => (
    <Button isPrimary={isPrimary} onClick={onClick}>
      {text(label)}
    </Button>
  );
  const again = needsRetry ? action('retry', onRetry, true) : action('restart', onRestart, true);
  return (
    <ResultScreen
      title={title}
      score={text('score', { right, count: round.size })}
      outcome={hasEverPassed ? passText : text('notPassed')}
      weakest={weakest && topicOf(weakest, lang)}
      nextStep={needsRetry || needsRestart ? again : <NextStepButton />}
    >
      {round.pass > 1 ? <p>{canRetry ? text.plural('stillWrong', wrong) : text('allRight')}</p> : null}
      {hasEverPassed ? null : <p>{text('passMark', { count: passMark(round.size) })}</p>}
      {missed.length > 0 ? (
        <details>
          <summary>{text('missed')}</summary>
          <ul class="plain-list quiz-missed">
            {missed.map((question) => (
              <li key={question.id}>
                <p>
                  <InlineMarkdown text={question.question} />
                </p>
                <QuestionLinks question={question} />
              </li>
            ))}
          </ul>
        </details>
      ) : null}
      <div class="button-row">
        {canRetry && !needsRetry ? action('retry', onRetry) : null}
        {needsRestart ? null : action('restart', onRestart)}
        {onClose ? action('back', onClose) : null}
      </div>
    </ResultScreen>
  );
}
