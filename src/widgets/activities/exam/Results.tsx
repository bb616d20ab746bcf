/** What follows a submitted part: the result, the certificate, the review and earlier attempts. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Attempt, gradeOf } from '../../../course/exam/attempt.ts';
import { scoreWritten } from '../../../course/exam/blueprint.ts';
import { hasIncidents } from '../../../course/exam/incidents.ts';
import { isPracticalPassed } from '../../../course/exam/tasks.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Certificate } from './Certificate.tsx';
import type { Course } from './course.ts';
import { IncidentResults } from './IncidentResults.tsx';
import { StartButton } from './Intro.tsx';
import { PracticalResult } from './PartResults.tsx';
import { Review } from './Review.tsx';
import { StorageWarning } from './StorageWarning.tsx';
import { dateText, examTexts } from './texts.ts';
import { WrittenResult } from './WrittenResult.tsx';

interface Props {
  readonly lang: Lang;
  readonly course: Course;
  /** Oldest first. */
  readonly attempts: readonly Attempt[];
  /** The attempt that was open on this page until a moment ago. */
  readonly justEnded: number | undefined;
}

function statusOf(attempt: Attempt) {
  const grade = gradeOf(attempt);
  if (!grade) return 'halfway';
  return grade.isPassed ? 'passed' : 'failed';
}

export function Results({ lang, course, attempts, justEnded }: Props) {
  const text = examTexts(lang);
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
  return (
    <div class="exam-page">
      <div class="exam-headline">
        <h2 tabIndex={-1} ref={heading}>
          {text(status === 'halfway' && result ? 'headline.incidents' : `headline.${status}`)}
        </h2>
        {attempts.length > 1 ? (
          <select
            class="input"
            aria-label={text('attempts')}
            value={attempt.startedAt}
            onChange={(event) => setChosen(Number(event.currentTarget.value))}
          >
            {attempts.map((one, at) => (
              <option key={one.startedAt} value={one.startedAt}>
                {text('attempt', {
                  number: at + 1,
                  date: dateText(one.startedAt, lang),
                  status: text(statusOf(one)),
                })}
              </option>
            ))}
          </select>
        ) : null}
      </div>
      {status === 'passed' && result ? (
        <Certificate {...{ lang, course, attempt, score, result }} number={attempts.indexOf(attempt) + 1} />
      ) : null}
      {score.isPassed ? null : <p class="exam-prose exam-graded">{text('writtenFailed')}</p>}
      <StorageWarning lang={lang} />
      <div class="exam-parts">
        <WrittenResult lang={lang} score={score} />
        <PracticalResult
          lang={lang}
          tasks={course.tasks}
          attempt={attempt}
          isWrittenPassed={score.isPassed}
        />
        {hasIncidents(attempt) ? (
          <IncidentResults
            {...{ lang, course, attempt }}
            isNext={score.isPassed && isPracticalPassed(result)}
          />
        ) : null}
      </div>
      <StartButton lang={lang} label={text('again')} isPrimary={!score.isPassed} />
      <Review key={attempt.startedAt} lang={lang} attempt={attempt} />
    </div>
  );
}
