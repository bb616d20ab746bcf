/** The result card of the practical exam's cluster build, with buttons to start, continue or repeat it. */
import { useState } from 'preact/hooks';
import { type Attempt, continuePractical, startPractical } from '#course/exam/attempt.ts';
import { hasIncidents } from '#course/exam/incidents.ts';
import {
  areReportsRight,
  assignmentOf,
  isPracticalPassed,
  metTasks,
  TASKS_TO_PASS,
} from '#course/exam/tasks.ts';
import { fillPlaceholders } from '#i18n/placeholders.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Confirm } from '../../ui/controls/Confirm.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { changeAttempt, newSeed } from './actions.ts';
import type { ExamCourseData } from './course.ts';
import { RULES } from './Intro.tsx';
import { ReportResults } from './ReportResults.tsx';
import { TaskList } from './TaskList.tsx';
import { examTexts } from './texts.ts';
import { PassBadge } from './WrittenResult.tsx';

interface Props {
  readonly attempt: Attempt;
  readonly isWrittenPassed: boolean;
}

/** Buttons to start, continue or repeat a build that is not passed yet or has unfinished tasks. */
function NextSteps({ attempt, isWrittenPassed }: Props) {
  const text = examTexts(useLang());
  const [isConfirming, setConfirming] = useState(false);
  const { run, result } = attempt.practical ?? {};
  const start = () => changeAttempt(attempt, (now) => startPractical(now, newSeed(), Date.now()));
  const resume = () => changeAttempt(attempt, (now) => continuePractical(now, Date.now()));
  if (isPracticalPassed(result)) {
    return run === undefined ? null : (
      <p>
        <Button onClick={resume}>{text('completeTasks')}</Button>
      </p>
    );
  }
  if (!result || run === undefined) {
    return (
      <p class="exam-start">
        <Button isPrimary={isWrittenPassed} onClick={start}>
          {text(result ? 'repeatPractical' : isWrittenPassed ? 'startPractical' : 'tryPractical')}
        </Button>
      </p>
    );
  }
  return (
    <>
      <p>
        {text(areReportsRight(result) ? 'continueTasks' : 'continueMeasuring')}{' '}
        {hasIncidents(attempt) ? text('staysPassed') : ''}
      </p>
      <p class="button-row">
        <Button isPrimary={isWrittenPassed} onClick={resume}>
          {text('continuePractical')}
        </Button>
        <Button onClick={() => setConfirming(true)}>{text('restartPractical')}</Button>
      </p>
      {isConfirming ? (
        <Confirm
          text={text}
          title={text('restartTitle')}
          warning={text('restartWarning')}
          action={text('restartPractical')}
          onAnswer={(isSure) => {
            setConfirming(false);
            if (isSure) start();
          }}
        />
      ) : null}
    </>
  );
}

export function PracticalResult({ tasks, ...props }: Props & { readonly tasks: ExamCourseData['tasks'] }) {
  const { attempt } = props;
  const text = examTexts(useLang());
  const { seed = 0, reports, result } = attempt.practical ?? {};
  const isPassed = isPracticalPassed(result);
  const assigned = tasks.map(({ id, task }) => ({ id, task: fillPlaceholders(task, assignmentOf(seed)) }));
  return (
    <section class="exam-card">
      <h3>
        {text('build')} {result ? <PassBadge isPassed={isPassed} /> : null}
      </h3>
      <p class="exam-size">
        {result ? text('tasksMet', { ...RULES, met: metTasks(result).length }) : text('practicalSize', RULES)}
      </p>
      {result && reports ? (
        <>
          <ReportResults reports={reports} result={result} />
          <details open={metTasks(result).length < TASKS_TO_PASS}>
            <summary>{text('allTasks')}</summary>
            <TaskList tasks={assigned} met={result.met} />
          </details>
        </>
      ) : (
        <p>{text('practicalAbout')}</p>
      )}
      <p class="exam-note">{text('practicalRule', RULES)}</p>
      <NextSteps {...props} />
    </section>
  );
}
