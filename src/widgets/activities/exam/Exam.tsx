/** The final exam. The part to show is derived from the saved progress alone, so the exam can resume at any point. */
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { readAttempts } from '#course/exam/attempt.ts';
import { currentIncident, incidentsOf, withoutRemovedIncident } from '#course/exam/incidents.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { changeAttempt, enterPart, finishWritten } from './actions.ts';
import type { ExamCourseData } from './course.ts';
import './exam.css';
import './parts.css';
import { EXAM_MODULES } from '#course/exam/blueprint.ts';
import { WithQuestions } from '../../study/quiz/WithQuestions.tsx';
import { Intro } from './Intro.tsx';
import { Results } from './Results.tsx';
import { Timer } from './Timer.tsx';
import { examTexts } from './texts.ts';
import { Written } from './Written.tsx';

interface Props {
  readonly course: ExamCourseData;
}

function CurrentPart({ course }: Props) {
  const lang = useLang();
  const { record, isLoaded } = useProgress();
  const attempts = useMemo(() => readAttempts(record), [record]);
  const open = attempts.findLast(({ clock }) => clock);
  const lastOpen = useRef<number>();
  if (open) lastOpen.current = open.startedAt;
  const practical = open?.practical;
  const drawn = open && currentIncident(open);
  const module = useModule(() => import('./Practical.tsx'), practical !== undefined && !drawn);
  const incidents = useModule(() => import('./ExamIncident.tsx'), drawn !== undefined);
  useLayoutEffect(() => {
    if (open) enterPart(open);
    if (drawn) changeAttempt(open, (now) => withoutRemovedIncident(now, course.tickets));
  }, [isLoaded]);
  if (attempts.length === 0) return <Intro course={course} isLoaded={isLoaded} />;
  if (!open) return <Results course={course} attempts={attempts} justEnded={lastOpen.current} />;
  if (!practical) {
    return (
      <WithQuestions key={open.startedAt} keys={open.questions} modules={EXAM_MODULES}>
        {(questions) => {
          const finish = () => finishWritten(open, questions);
          return (
            <Written
              questions={questions}
              attempt={open}
              timer={<Timer attempt={open} onExpired={finish} />}
              onChange={(change) => changeAttempt(open, change)}
              onSubmit={finish}
            />
          );
        }}
      </WithQuestions>
    );
  }
  if (drawn && incidents)
    return (
      <incidents.ExamIncident key={incidentsOf(open).length} course={course} drawn={drawn} attempt={open} />
    );
  if (drawn || !module) return <p role="status">{examTexts(lang)('preparing')}</p>;
  return <module.Practical key={practical.seed} attempt={open} practical={practical} />;
}

function Exam(props: Props) {
  return (
    <div class="exam not-content" data-pagefind-ignore>
      <CurrentPart {...props} />
    </div>
  );
}

export default withErrorBoundary(Exam);
