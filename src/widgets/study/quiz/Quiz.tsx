/** A complete quiz: the start screen, the questions one by one, and the result. Wrong answers can be retried. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { passMark } from '#course/progress/progress.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import { SHORT_COURSE_QUIZ } from '#course/progress/short-course.ts';
import { currentQuestionId } from '#course/quiz/round.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { QuestionForm } from './QuestionForm.tsx';
import { QuestionScreen } from './QuestionScreen.tsx';
import { Result } from './Result.tsx';
import { quizTexts } from './texts.ts';
import { type QuizSpec, useRound } from './useRound.ts';

interface Props extends QuizSpec {
  readonly title?: string;
  /** Returns to the list that the quiz was opened from. Such a quiz begins without its start screen. */
  readonly onClose?: () => void;
  /** Opens a new round in place of the result of the last one. */
  readonly skipsOldResult?: boolean;
}

function Quiz(props: Props): JSX.Element {
  const { lang, size, quiz, title, lessons = [], onClose, skipsOldResult } = props;
  const { record } = useProgress();
  const text = quizTexts(lang);
  const { isReady, hasFailed, round, notice, questions, best, start, reload, answer, next, retry } =
    useRound(props);
  const question = round && questions.get(currentQuestionId(round) ?? '');
  const [isOpening, setOpening] = useState(onClose !== undefined);
  const [isPaused, setPaused] = useState(false);
  useLayoutEffect(() => {
    if (!isOpening || !isReady) return;
    // A round that cannot be read is replaced only after the learner has seen the notice.
    const needsRound = round ? skipsOldResult && !question : !notice;
    void Promise.resolve(needsRound && start()).then(() => setOpening(false));
  }, [isReady]);

  const isWaiting = isOpening && !hasFailed;
  const isAsking = !isWaiting && !isPaused && question !== undefined;
  const frame = useRef<HTMLElement>(null);
  const wasEntered = useRef(isOpening);
  // A question takes the focus itself. The other screens take it unless the page has merely loaded.
  useLayoutEffect(() => {
    wasEntered.current ||= isAsking;
    if (isAsking || !wasEntered.current) return;
    frame.current?.querySelector('.quiz-result')?.scrollIntoView({ behavior: 'instant' });
    frame.current?.querySelector<HTMLElement>('.quiz-result-title, .quiz-start button')?.focus();
  }, [isAsking, isWaiting]);

  const noticeText = hasFailed ? text('notice.failed') : notice && text(`notice.${notice}`);
  const screen = (): JSX.Element => {
    if (isWaiting) return <p>{text('loading')}</p>;
    if (round && isAsking) {
      const { at, queue, pass, seed } = round;
      return (
        <QuestionScreen at={at} count={queue.length} onClose={onClose ?? (() => setPaused(true))}>
          <QuestionForm
            key={`${seed} ${pass} ${at}`}
            id={`quiz-${at}`}
            question={question}
            seed={seed}
            label={pass > 1 ? text('progressRetry', { at: at + 1, count: queue.length }) : noticeText}
            settled={round.given[question.id]}
            onSettle={(given) => answer(question, given)}
          >
            <Button isPrimary onClick={next}>
              {text(at === queue.length - 1 ? 'finish' : 'next')}
            </Button>
          </QuestionForm>
        </QuestionScreen>
      );
    }
    if (round && !question) {
      const endsShortCourse =
        quiz === SHORT_COURSE_QUIZ && lessons.every((id) => readEntry(record, 'lessons', id));
      return (
        <Result
          {...{ round, questions, best, endsShortCourse, onClose }}
          title={onClose && title}
          onRetry={retry}
          onRestart={start}
        />
      );
    }
    return (
      <div class="quiz-start">
        <p>{text('intro', { count: size, needed: passMark(size) })}</p>
        {best ? <p>{text('best', { right: best.right, count: best.total })}</p> : null}
        <div class="quiz-actions">
          <Button
            isPrimary
            disabled={!isReady && !hasFailed}
            onClick={round ? () => setPaused(false) : reload}
          >
            {text(round ? 'continue' : hasFailed ? 'reload' : 'start')}
          </Button>
          {onClose ? <Button onClick={onClose}>{text('back')}</Button> : null}
        </div>
        <p class="question-hint quiz-keys">{text('keys')}</p>
      </div>
    );
  };
  return (
    <section class="quiz not-content" aria-label={title ?? text('title')} ref={frame} data-pagefind-ignore>
      <p class="quiz-notice" role="status">
        {isAsking ? '' : noticeText}
      </p>
      {screen()}
    </section>
  );
}

export default withErrorBoundary(Quiz);
