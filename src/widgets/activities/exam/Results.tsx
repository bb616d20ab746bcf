/** What follows a submitted part: the result, the certificate, the review and earlier attempts. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type Attempt, gradeOf } from '../../../course/exam/attempt.ts';
import { scoreWritten } from '../../../course/exam/blueprint.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Certificate } from './Certificate.tsx';
import { StartButton } from './Intro.tsx';
import { PracticalResult, WrittenResult } from './PartResults.tsx';
import { Review } from './Review.tsx';
import { StorageWarning } from './StorageWarning.tsx';
import type { Tasks } from './TaskList.tsx';
import { dateText, examTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly tasks: Tasks;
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

export function Results({ lang, tasks, attempts, justEnded }: Props) {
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
          {text(`headline.${status}`)}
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
      {status === 'passed' && result ? <Certificate {...{ lang, attempt, score, result }} /> : null}
      <StorageWarning lang={lang} />
      <div class="exam-parts">
        <WrittenResult lang={lang} score={score} />
        <PracticalResult lang={lang} tasks={tasks} attempt={attempt} isWrittenPassed={score.isPassed} />
      </div>
      <StartButton lang={lang} label={text('again')} isPrimary={!score.isPassed} />
      <Review key={attempt.startedAt} lang={lang} attempt={attempt} />
    </div>
  );
}
