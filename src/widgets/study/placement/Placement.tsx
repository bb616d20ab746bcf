/** The placement test: its start, the questions without feedback, and the result. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type PlacementModule, questionCount } from '#course/advice/placement.ts';
import { lessonsIn } from '#course/progress/learning-path.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import type { TitledCourse } from '../progress/outline.ts';
import { QuestionScreen } from '../quiz/QuestionScreen.tsx';
import { quizTexts } from '../quiz/texts.ts';
import { PlacementQuestion } from './PlacementQuestion.tsx';
import { PlacementResult } from './PlacementResult.tsx';
import './placement.css';
import { placementTexts } from './texts.ts';
import { usePlacement } from './usePlacement.ts';

interface Props {
  readonly course: TitledCourse;
  readonly modules: readonly PlacementModule[];
}

function Placement({ course, modules }: Props) {
  const lang = useLang();
  const text = placementTexts(lang);
  const quizText = quizTexts(lang);
  const { record } = useProgress();
  const { result, round, question, isReady, hasFailed, isLost, start, cancel, answer, dialog } = usePlacement(
    modules,
    course.modules.flatMap(({ lessons }) => lessons).length,
  );
  const [isPaused, setPaused] = useState(false);
  const isAsking = question !== undefined && !isPaused;
  const frame = useRef<HTMLElement>(null);
  const wasEntered = useRef(false);
  // A question takes the focus itself. The other screens take it unless the page has merely loaded.
  useLayoutEffect(() => {
    wasEntered.current ||= isAsking;
    if (isAsking || !wasEntered.current) return;
    frame.current?.querySelector('.quiz-result')?.scrollIntoView({ behavior: 'instant' });
    frame.current?.querySelector<HTMLElement>('.quiz-result-title, button')?.focus();
  }, [isAsking, round?.seed]);
  const begin = (): void => {
    setPaused(false);
    if (!round) void start();
  };

  const count = modules.reduce((sum, module) => sum + questionCount(module), 0);
  const part = course.path.parts.find((one) =>
    lessonsIn(course.path, one).some(({ id }) => id === question?.lesson),
  );
  const beginButton = (
    <Button isPrimary={!result || round !== undefined} disabled={!isReady && !hasFailed} onClick={begin}>
      {hasFailed ? quizText('reload') : text(round ? 'continue' : result ? 'repeat' : 'start')}
    </Button>
  );
  return (
    <section class="quiz placement not-content" aria-label={text('title')} ref={frame} data-pagefind-ignore>
      <p class="quiz-notice" role="status">
        {hasFailed ? quizText('notice.failed') : isLost ? text('lost') : ''}
      </p>
      {round && isAsking ? (
        <QuestionScreen at={round.at} count={round.queue.length} onClose={() => setPaused(true)}>
          <PlacementQuestion
            key={`${round.seed} ${round.at}`}
            id={`placement-${round.at}`}
            question={question}
            seed={round.seed}
            label={`${quizText('progress', { at: round.at + 1, count: round.queue.length })} · ${part?.title}`}
            onAnswer={answer}
          />
        </QuestionScreen>
      ) : result && !round ? (
        <PlacementResult course={course} result={result}>
          {beginButton}
        </PlacementResult>
      ) : (
        <div class="quiz-start">
          <p>{text('intro', { count })}</p>
          <p>{text('noGuessing')}</p>
          {nextStep(record, course.path).kind === 'tour' ? (
            <p>
              {text('newcomer')} <a href={pagePath(lang, course.path.tour.slug)}>{text('tour')}</a>
            </p>
          ) : null}
          <div class="quiz-actions">
            {beginButton}
            {round ? <Button onClick={cancel}>{text('cancel')}</Button> : null}
          </div>
          <p class="question-hint quiz-keys">{text('keys')}</p>
        </div>
      )}
      {dialog}
    </section>
  );
}

export default withErrorBoundary(Placement);
