/** The tasks and reports of the practical part, beside the cluster. */
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { type Attempt, submitPractical } from '../../../course/exam/attempt.ts';
import { type Failover, failoversOf } from '../../../course/exam/failovers.ts';
import { checkTasks, gradedFailover, gradePractical } from '../../../course/exam/practical.ts';
import { assignmentOf, REPORTS, TASKS_TO_PASS } from '../../../course/exam/tasks.ts';
import type { Exercise } from '../../../course/exercise/exercise.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { asOwner } from '../../workbench/scene/owner.ts';
import '../lab/lab.css';
import { recordStore } from '../../ui/record/store.ts';
import { Words } from '../../ui/text/Words.tsx';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { quickSave } from '../../workbench/scene/quick-save.ts';
import { changeAttempt } from './actions.ts';
import { Measurements } from './Measurements.tsx';
import { Submit } from './Submit.tsx';
import { TaskList } from './TaskList.tsx';
import { Timer } from './Timer.tsx';
import { examTexts } from './texts.ts';

export type OpenPractical = NonNullable<Attempt['practical']>;

interface Props {
  readonly lang: Lang;
  readonly attempt: Attempt;
  readonly practical: OpenPractical;
  readonly scene: ClusterScene;
  readonly exercise: Exercise;
}

/** Does nothing if another tab has submitted this part meanwhile. */
export function changePractical(
  attempt: Attempt,
  { seed }: OpenPractical,
  change: (latest: OpenPractical) => OpenPractical,
): void {
  changeAttempt(attempt, (now) =>
    now.practical?.seed === seed && !now.practical.result
      ? { ...now, practical: change(now.practical) }
      : now,
  );
}

function failoverStatus(
  { lang, practical: { revealedUntilS } }: Props,
  failovers: readonly Failover[],
): string {
  const text = examTexts(lang);
  const graded = gradedFailover(failovers, revealedUntilS);
  if (graded) return text('graded', { number: failovers.length, from: graded.from, to: graded.to });
  return revealedUntilS === undefined
    ? text('gradedNone')
    : text('gradedNext', { since: String(revealedUntilS) });
}

export function PracticalGuide(props: Props) {
  const { lang, attempt, practical, scene, exercise } = props;
  const { steps } = exercise;
  const text = examTexts(lang);
  const assignment = assignmentOf(practical.seed);
  const { earlier } = practical;
  const { metNow, failovers } = useMemo(
    () => ({
      metNow: scene.world ? checkTasks(scene.world, steps) : [],
      failovers: scene.world ? failoversOf(scene.world, assignment.vmid) : [],
    }),
    [scene.version.value, scene.generation.value],
  );
  const met = [...new Set([...(earlier?.met ?? []), ...metNow])];
  const asked = REPORTS.filter((report) => !earlier?.isRight[report]);
  const status = failoverStatus(props, failovers);
  const hasFailover = asked.length === 0 || gradedFailover(failovers, practical.revealedUntilS) !== undefined;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current?.focus(), []);
  const submit = () => {
    if (scene.isInPast.peek()) scene.returnToPresent();
    if (!scene.world) return;
    const { reports, revealedUntilS } = practical;
    const result = gradePractical(scene.world, steps, assignment, reports, Date.now(), revealedUntilS);
    // The graded cluster is the one to continue with, and nothing is saved after the result.
    const run = scene.status.peek() === 'ready' && !scene.isIncomplete ? quickSave(scene) : undefined;
    if (run !== undefined)
      changePractical(attempt, practical, (now) => ({ ...now, run, revision: exercise.revision }));
    if (result.measured) recordStore.set('measurements', 'exam', result.measured);
    changeAttempt(attempt, (now) => submitPractical(now, result));
  };
  const finish = () => asOwner(scene, submit);
  const counts = { met: met.length, total: steps.length, needed: TASKS_TO_PASS };
  const filled = REPORTS.filter((report) => practical.reports[report].trim() !== '').length;
  return (
    <div class="lab exam-guide">
      <div class="lab-text">
        <h2 tabIndex={-1} ref={heading}>
          {exercise.title}
        </h2>
        <p>
          {text(
            practical.revealedUntilS === undefined || asked.length === 0
              ? 'practicalBrief'
              : 'practicalAgain',
          )}{' '}
          {earlier ? text('staysPassed') : ''}
        </p>
        <details>
          <summary>{text('facts')}</summary>
          <p>
            <Words text={exercise.intro} />
          </p>
        </details>
        <p role="status" class="exam-count">
          {text('tasksMet', counts)}
        </p>
        <TaskList lang={lang} tasks={steps} met={met} />
        {asked.length === 0 ? null : (
          <Measurements
            {...{ lang, status, asked }}
            reports={practical.reports}
            onChange={(report, typed) =>
              changePractical(attempt, practical, (now) => ({
                ...now,
                reports: { ...now.reports, [report]: typed },
              }))
            }
          />
        )}
      </div>
      <div class="lab-actions exam-actions">
        <Timer lang={lang} attempt={attempt} onExpired={finish} />
        <Submit
          lang={lang}
          summary={`${text('practicalSummary', { ...counts, filled })} ${text(hasFailover ? 'submitPractical' : 'submitNoFailover')}`}
          isReady={met.length >= TASKS_TO_PASS && filled === REPORTS.length && hasFailover}
          onSubmit={finish}
        />
      </div>
    </div>
  );
}
