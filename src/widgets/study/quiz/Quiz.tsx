/** A complete quiz: the start screen, the questions one by one, and the result. Wrong answers can be retried. */
import { useEffect, useRef } from 'preact/hooks';
import { currentQuestionId } from '../../../course/quiz/round.ts';
import { CORE_QUIZ } from '../../../course/record/core-progress.ts';
import { passMark } from '../../../course/record/progress.ts';
import { readEntry } from '../../../course/record/record.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useRecord } from '../../ui/record/useRecord.ts';
import { QuestionForm } from './QuestionForm.tsx';
import { Result } from './Result.tsx';
import { quizTexts } from './texts.ts';
import { type QuizSpec, useRound } from './useRound.ts';

export interface QuizProps extends QuizSpec {
  /** The number of questions that the quiz draws from. */
  readonly pool: number;
}

function Quiz(props: QuizProps) {
  const { lang, size, pool, quiz, lessons = [] } = props;
  const { record } = useRecord();
  const text = quizTexts(lang);
  const { isReady, hasFailed, round, notice, questions, best, start, reload, answer, next, retry } =
    useRound(props);
  const frame = useRef<HTMLElement>(null);
  const shouldMoveFocus = useRef(false);
  const questionKey = round && `${round.seed} ${round.pass} ${round.at}`;
  // Focus each new question and the result. On page load, focus only an open question, so that the keyboard shortcuts
  // keep working, and only if nothing else has the focus.
  useEffect(() => {
    const heading = frame.current?.querySelector<HTMLElement>('legend, .quiz-result-title');
    // The result starts at the top, so that the ways on are in view.
    if (shouldMoveFocus.current && heading?.localName === 'h2') frame.current?.scrollIntoView();
    if (shouldMoveFocus.current) heading?.focus();
    else if (heading?.localName === 'legend' && document.activeElement === document.body)
      heading.focus({ preventScroll: true });
  }, [questionKey]);
  const withFocusMove = (step: () => unknown) => () => {
    shouldMoveFocus.current = true;
    step();
  };

  const currentQuestion = round && questions.get(currentQuestionId(round) ?? '');
  const isLast = round !== undefined && round.at === round.queue.length - 1;
  const shownNotice = hasFailed ? 'failed' : notice === 'continued' && !currentQuestion ? undefined : notice;
  return (
    <section class="quiz not-content" aria-label={text('title')} ref={frame} data-pagefind-ignore>
      <p class="quiz-notice" role="status">
        {shownNotice ? text(`notice.${shownNotice}`) : ''}
      </p>
      {round ? null : (
        <div class="quiz-start">
          <p>{text('intro', { count: size, all: pool, needed: passMark(size) })}</p>
          {best ? <p>{text('best', { right: best.right, count: best.total })}</p> : null}
          <p class="question-hint">{text('keys')}</p>
          <Button isPrimary disabled={!isReady && !hasFailed} onClick={withFocusMove(reload)}>
            {text(hasFailed ? 'reload' : 'start')}
          </Button>
        </div>
      )}
      {round && currentQuestion ? (
        <>
          <progress value={round.at} max={round.queue.length} aria-hidden="true" />
          <QuestionForm
            key={questionKey}
            lang={lang}
            id={`quiz-${round.at}`}
            question={currentQuestion}
            seed={round.seed}
            label={text(round.pass === 1 ? 'progress' : 'progressRetry', {
              at: round.at + 1,
              count: round.queue.length,
            })}
            settled={round.given[currentQuestion.id]}
            onSettle={(given) => answer(currentQuestion, given)}
          >
            <Button isPrimary onClick={withFocusMove(next)}>
              {text(isLast ? 'finish' : 'next')}
            </Button>
          </QuestionForm>
        </>
      ) : null}
      {round && !currentQuestion ? (
        <Result
          lang={lang}
          round={round}
          questions={questions}
          best={best}
          endsCore={quiz === CORE_QUIZ && lessons.every((id) => readEntry(record, 'lessons', id))}
          onRetry={withFocusMove(retry)}
          onRestart={withFocusMove(start)}
        />
      ) : null}
      {currentQuestion ? null : <p class="quiz-foot">{text('where')}</p>}
    </section>
  );
}

export default withErrorBoundary(Quiz);
