/**
 * The task pane of the practical exam's cluster build. It shows one task at a time, in any order, and then the
 * failover measurements.
 */
import { useMemo, useState } from 'preact/hooks';
import { type Attempt, submitPractical } from '#course/exam/attempt.ts';
import { nextOpenTask } from '#course/exam/next-task.ts';
import { checkTasks, gradedFailover, gradePractical } from '#course/exam/practical.ts';
import { assignmentOf, REPORTS, TASKS_TO_PASS } from '#course/exam/tasks.ts';
import type { Exercise, Step } from '#course/exercise/exercise.ts';
import { type Failover, failoversOf } from '#course/exercise/facts/failovers.ts';
import type { Lang } from '#i18n/language.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { asOwner } from '../../workbench/scene/owner.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { quickSave } from '../../workbench/scene/quick-save.ts';
import { StepMenu } from '../../workbench/task-pane/StepMenu.tsx';
import { TaskPaneFrame } from '../../workbench/task-pane/TaskPaneFrame.tsx';
import { WaitButton } from '../drill/WaitButton.tsx';
import { changeAttempt } from './actions.ts';
import { Measurements } from './Measurements.tsx';
import { Submit } from './Submit.tsx';
import { TaskList } from './TaskList.tsx';
import { Timer } from './Timer.tsx';
import { examTexts } from './texts.ts';

/** The saved state of an attempt's cluster build. */
export type OpenPractical = NonNullable<Attempt['practical']>;

interface Props {
  readonly attempt: Attempt;
  readonly practical: OpenPractical;
  readonly scene: ClusterScene;
  readonly exercise: Exercise;
}

/** Updates and saves the attempt's practical part. Does nothing if another browser tab has submitted it meanwhile. */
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
  lang: Lang,
  { practical: { revealedUntilS } }: Props,
  failovers: readonly Failover[],
): string {
  const text = examTexts(lang);
  const graded = gradedFailover(failovers, revealedUntilS);
  if (graded) return text('graded', { number: failovers.length, from: graded.from, to: graded.to });
  return revealedUntilS === undefined
    ? text('gradedNone')
    : text('gradedNext', { since: String(revealedUntilS) });
}

/**
 * The tasks that explain how to measure a failover, instead of repeating the introduction. The candidate must know this
 * before cutting the power: a later task and the reported downtime and data loss depend on the same failover.
 */
const FAILOVER_TASKS = ['failover', 'master-failover'];

interface PracticalTaskProps {
  readonly task: Step;
  readonly isMet: boolean;
  readonly facts: string;
}

/**
 * Shows one task of the practical exam's cluster build and whether it is complete. `facts` is the exercise's
 * introduction, repeated below the task.
 */
function PracticalTask({ task, isMet, facts }: PracticalTaskProps) {
  const text = examTexts(useLang());
  return (
    <>
      <div class={isMet ? 'guide-result' : 'guide-task'}>
        <TaskList tasks={[task]} met={isMet ? [task.id] : []} />
      </div>
      <p class="guide-note">
        <InlineMarkdown
          text={FAILOVER_TASKS.includes(task.id) ? `**${text('readAhead')}** ${text('measure.cut')}` : facts}
        />
      </p>
    </>
  );
}

export function PracticalTaskPane(props: Props) {
  const lang = useLang();
  const { attempt, practical, scene, exercise } = props;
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
  const status = failoverStatus(lang, props, failovers);
  const hasFailover = asked.length === 0 || gradedFailover(failovers, practical.revealedUntilS) !== undefined;
  const filled = REPORTS.filter((report) => practical.reports[report].trim() !== '').length;
  const [shown, setShown] = useState(() =>
    (met.length >= TASKS_TO_PASS || (filled > 0 && !earlier)) && asked.length > 0
      ? steps.length
      : nextOpenTask(steps, met),
  );
  const submit = () => {
    if (scene.isInPast.peek()) scene.returnToPresent();
    if (!scene.world) return;
    const { reports, revealedUntilS } = practical;
    const result = gradePractical(scene.world, steps, assignment, reports, Date.now(), revealedUntilS);
    // Save the run now: a learner who continues must get the graded cluster, and nothing is saved once there is a
    // result.
    const run = scene.status.peek() === 'ready' && !scene.isIncomplete ? quickSave(scene) : undefined;
    if (run !== undefined)
      changePractical(attempt, practical, (now) => ({ ...now, run, revision: exercise.revision }));
    if (result.measured) progressStore.set('measurements', 'exam', result.measured);
    changeAttempt(attempt, (now) => submitPractical(now, result));
  };
  const finish = () => asOwner(scene, submit);
  const counts = { met: met.length, total: steps.length, needed: TASKS_TO_PASS };
  const task = steps[shown];
  const isMet = task !== undefined && met.includes(task.id);
  const lastTitle = text(asked.length > 0 ? 'measureAndSubmit' : 'submission');
  const pages = [
    ...steps.map(({ id, title }) => ({ title, isDone: met.includes(id) })),
    { title: lastTitle, isDone: false },
  ];
  const position = (
    <>
      <Timer attempt={attempt} onExpired={finish} />
      <StepMenu shown={shown} label={text('tasksMet', counts)} steps={pages} onShow={setShown} />
      <p role="status" class="sr-only exam-count">
        {text('tasksMet', counts)}
      </p>
    </>
  );
  const next = nextOpenTask(steps, met, shown);
  const forwardButton = task ? (
    <Button isPrimary={isMet} onClick={() => setShown(next)}>
      {text(next < steps.length ? 'nextTask' : 'next')}
    </Button>
  ) : (
    <Submit
      summary={`${text('practicalSummary', { ...counts, filled })} ${text(hasFailover ? 'submitPractical' : 'submitNoFailover')}`}
      isReady={met.length >= TASKS_TO_PASS && filled === REPORTS.length && hasFailover}
      onSubmit={finish}
    />
  );
  const needsAnotherFailover = practical.revealedUntilS !== undefined && !hasFailover;
  return (
    <TaskPaneFrame
      class="exam-guide"
      stepKey={String(shown)}
      takesFocus
      position={position}
      title={task ? `${shown + 1}. ${task.title}` : lastTitle}
      actions={
        <>
          <WaitButton scene={scene} />
          {forwardButton}
        </>
      }
    >
      {needsAnotherFailover ? <p>{text('practicalAgain')}</p> : null}
      {task ? <PracticalTask key={task.id} task={task} isMet={isMet} facts={exercise.intro} /> : null}
      {task || asked.length === 0 ? null : (
        <Measurements
          status={status}
          asked={asked}
          hasFailover={hasFailover}
          reports={practical.reports}
          onChange={(report, typed) =>
            changePractical(attempt, practical, (now) => ({
              ...now,
              reports: { ...now.reports, [report]: typed },
            }))
          }
        />
      )}
      {task && shown > 0 ? null : (
        <p class="guide-note">
          {text('practicalBrief')} {text('practicalRule', counts)}
        </p>
      )}
      {task ? <Button onClick={() => setShown(steps.length)}>{text('toSubmission')}</Button> : null}
      {earlier ? <p class="guide-note">{text('staysPassed')}</p> : null}
    </TaskPaneFrame>
  );
}
