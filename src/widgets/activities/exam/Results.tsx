/**
 * The page shown after an exam part is submitted: the result, the certificate, a review of the answers, and earlier
 * attempts.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Attempt, gradeOf } from '#course/exam/attempt.ts';
import { EXAM_MODULES, scoreWritten } from '#course/exam/blueprint.ts';
import { hasIncidents } from '#course/exam/incidents.ts';
import { isPracticalPassed } from '#course/exam/tasks.ts';
import { nextStep } from '#course/progress/next-step.ts';
import { NextStepButton } from '../../study/progress/NextStepButton.tsx';
import { AnswerReview } from '../../study/quiz/AnswerReview.tsx';
import { SelectInput } from '../../ui/controls/Select.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { Certificate } from './Certificate.tsx';
import { Coverage } from './Coverage.tsx';
import type { ExamCourseData } from './course.ts';
import { IncidentResults } from './IncidentResults.tsx';
import { StartButton } from './Intro.tsx';
import { PracticalResult } from './PartResults.tsx';
import { StorageWarning } from './StorageWarning.tsx';
import { dateText, examTexts } from './texts.ts';
import { WrittenResult } from './WrittenResult.tsx';

interface Props {
  readonly course: ExamCourseData;
  /** The learner's exam attempts, oldest first. */
  readonly attempts: readonly Attempt[];
  /** The `startedAt` of the attempt that was open on this page until just now. */
  readonly justEnded: number | undefined;
}

function statusOf(attempt: Attempt) {
  const grade = gradeOf(attempt);
  if (!grade) return 'halfway';
  return grade.isPassed ? 'passed' : 'failed';
}

export function Results({ course, attempts, justEnded }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  const { record } = useProgress();
  const [chosen, setChosen] = useState(justEnded);
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    if (justEnded === undefined) return;
    heading.current?.focus();
    scrollTo(0, 0);
  }, []);
  const attempt =
    attempts.find(({ startedAt }) => startedAt === chosen) ??
    attempts.findLast((one) => statusOf(one) === 'passed') ??
    attempts.at(-1);
  if (!attempt) return null;
  const status = statusOf(attempt);
  const score = scoreWritten(attempt.questions, attempt.written?.missed ?? attempt.questions);
  const result = attempt.practical?.result;
  const leadsToCourse = !score.isPassed && nextStep(record, course.path).slug !== course.path.exam.slug;
  return (
    <div class="exam-page">
      <div class="exam-headline">
        <h2 tabIndex={-1} ref={heading}>
          {text(status === 'halfway' && result ? 'headline.incidents' : `headline.${status}`)}
        </h2>
        {attempts.length > 1 ? (
          <SelectInput
            aria-label={text('attempts')}
            value={attempt.startedAt}
            options={attempts.map((one, at) => ({
              value: one.startedAt,
              label: text('attempt', {
                number: at + 1,
                date: dateText(one.startedAt, lang),
                status: text(statusOf(one)),
              }),
            }))}
            onChange={setChosen}
          />
        ) : null}
      </div>
      {status === 'passed' && result ? (
        <Certificate
          course={course}
          attempt={attempt}
          score={score}
          result={result}
          number={attempts.indexOf(attempt) + 1}
        />
      ) : null}
      {score.isPassed ? null : <p class="exam-prose exam-graded">{text('writtenFailed')}</p>}
      {leadsToCourse ? (
        <p class="exam-start">
          <NextStepButton path={course.path} />
        </p>
      ) : null}
      <StorageWarning />
      <div class="exam-parts">
        <WrittenResult score={score} />
        <PracticalResult tasks={course.tasks} attempt={attempt} isWrittenPassed={score.isPassed} />
        {hasIncidents(attempt) ? (
          <IncidentResults
            course={course}
            attempt={attempt}
            isNext={score.isPassed && isPracticalPassed(result)}
          />
        ) : null}
      </div>
      {score.isPassed ? null : <Coverage course={course} />}
      <StartButton label={text('again')} isPrimary={!score.isPassed && !leadsToCourse} />
      <AnswerReview
        key={attempt.startedAt}
        keys={attempt.questions}
        missed={attempt.written?.missed ?? []}
        answers={attempt.answers}
        seed={attempt.seed}
        modules={EXAM_MODULES}
      />
    </div>
  );
}
