/** The placement test: its start, the questions without feedback, and the result. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type PlacementModule, questionCount } from '../../../course/advice/placement.ts';
import { lessonsIn } from '../../../course/record/learning-path.ts';
import { nextStep } from '../../../course/record/next-step.ts';
import type { Lang } from '../../../i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import type { TitledCourse } from '../progress/outline.ts';
import { quizTexts } from '../quiz/texts.ts';
import { PlacementQuestion } from './PlacementQuestion.tsx';
import { PlacementResult } from './PlacementResult.tsx';
import './placement.css';
import { placementTexts } from './texts.ts';
import { usePlacement } from './usePlacement.ts';

interface Props {
  readonly lang: Lang;
  readonly course: TitledCourse;
  readonly modules: readonly PlacementModule[];
}

function Placement({ lang, course, modules }: Props) {
  const text = placementTexts(lang);
  const quizText = quizTexts(lang);
  const { record } = useRecord();
  const { result, round, question, isReady, hasFailed, isLost, start, cancel, answer } = usePlacement(
    lang,
    modules,
    course.modules.flatMap(({ lessons }) => lessons).length,
  );
  const frame = useRef<HTMLElement>(null);
  const shouldMoveFocus = useRef(false);
  const questionKey = round && `${round.seed} ${round.at}`;
  // After a reload, an unanswered question takes the focus too, so that the keyboard shortcuts keep working.
  useLayoutEffect(() => {
    const target = frame.current?.querySelector<HTMLElement>('legend, .quiz-result-title, button');
    if (shouldMoveFocus.current) target?.focus();
    else if (questionKey && document.activeElement === document.body) target?.focus({ preventScroll: true });
  }, [questionKey]);
  const withFocusMove = (step: () => unknown) => {
    shouldMoveFocus.current = true;
    step();
  };

  const count = modules.reduce((sum, module) => sum + questionCount(module), 0);
  const part = course.path.parts.find((one) =>
    lessonsIn(course.path, one).some(({ id }) => id === question?.lesson),
  );
  return (
    <section class="quiz placement not-content" aria-label={text('title')} ref={frame} data-pagefind-ignore>
      <p class="quiz-notice" role="status">
        {hasFailed ? quizText('notice.failed') : isLost ? text('lost') : ''}
      </p>
      {round && question ? (
        <>
          <progress value={round.at} max={round.queue.length} aria-hidden="true" />
          <PlacementQuestion
            key={questionKey}
            lang={lang}
            id={`placement-${round.at}`}
            question={question}
            seed={round.seed}
            label={`${quizText('progress', { at: round.at + 1, count: round.queue.length })} · ${part?.title}`}
            onAnswer={(given) => withFocusMove(() => answer(given))}
          />
          <div class="quiz-foot placement-foot">
            <p>{text('keys')}</p>
            <details>
              <summary>{text('cancel')}</summary>
              <Button onClick={() => withFocusMove(cancel)}>{text('discard')}</Button>
            </details>
          </div>
        </>
      ) : (
        <>
          {result ? (
            <PlacementResult lang={lang} course={course} result={result} />
          ) : (
            <>
              <p>{text('intro', { count })}</p>
              <p>{text('noGuessing')}</p>
              {nextStep(record, course.path).kind === 'tour' ? (
                <p>
                  {text('newcomer')} <a href={pagePath(lang, course.path.tour.slug)}>{text('tour')}</a>
                </p>
              ) : null}
            </>
          )}
          <p>
            <Button
              isPrimary={!result}
              disabled={!isReady && !hasFailed}
              onClick={() => withFocusMove(start)}
            >
              {hasFailed ? quizText('reload') : text(result ? 'repeat' : 'start')}
            </Button>
          </p>
        </>
      )}
    </section>
  );
}

export default withErrorBoundary(Placement);
