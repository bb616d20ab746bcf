/**
 * Lists the tasks of the lab check, which grades output pasted from the learner's own machines, with the verdict on
 * each checked goal.
 */

import type { Blind } from '#my-cluster/lab-check/observation.ts';
import type { Task, TaskGoal } from '#my-cluster/lab-check/result.ts';
import { Status } from '../../ui/drawings/StatusIcon.tsx';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import { ClickPath } from '../../workbench/click-path/ClickPath.tsx';
import type { PathStep } from '../../workbench/click-path/step.ts';
import { type LabCheckTexts, lookForText } from './texts.ts';

/** The web interface click path of each task, keyed by task id. The paths use the course's example names. */
export type ClickPaths = Readonly<Record<string, readonly PathStep[]>>;

interface Props {
  readonly text: LabCheckTexts;
  readonly tasks: readonly Task[];
  readonly paths: ClickPaths;
}

const TONES = { met: 'healthy', unmet: 'failed', unseen: 'unknown', byHand: 'unknown' } as const;

/**
 * Explains why a goal could not be checked from the pasted output. `blind` is the reason, and `evidence` lists the
 * commands for a manual check.
 */
function uncheckedReasonText(text: LabCheckTexts, blind: Blind, evidence: readonly string[]): string {
  if (blind.kind === 'output')
    return text(blind.node ? 'blind.outputOn' : 'blind.output', {
      command: blind.command,
      node: blind.node ?? '',
    });
  if (blind.kind === 'stranger') return text('blind.stranger', { node: blind.node });
  if (blind.kind === 'failure') return text('blind.failure');
  const commands = evidence.map((command) => `\`${command}\``).join(', ');
  return commands === '' ? '' : text('blind.byHand', { commands });
}

function Goal({ text, goal }: { readonly text: LabCheckTexts; readonly goal: TaskGoal }) {
  const { verdict, advice = [], blind = [], evidence = [] } = goal;
  const lookFor = verdict === 'byHand' ? lookForText(text, goal.key) : undefined;
  const notes = new Set(
    lookFor ? [lookFor] : [...advice, ...blind.map((each) => uncheckedReasonText(text, each, evidence))],
  );
  return (
    <li data-goal={goal.key} data-verdict={verdict}>
      {verdict ? <Status tone={TONES[verdict]}>{text(`verdict.${verdict}`)}</Status> : null}{' '}
      <div>
        <InlineMarkdown text={goal.text} />
        {[...notes].filter(Boolean).map((note) => (
          <p key={note} class="lc-note">
            <InlineMarkdown text={note} />
          </p>
        ))}
      </div>
    </li>
  );
}

/** Whether to expand the task's instructions, which is the case if an unmet goal has no advice of its own. */
const needsHint = ({ goals }: Task) => goals.some(({ advice }) => advice?.length === 0);

interface HowToProps {
  readonly text: LabCheckTexts;
  readonly hint: string;
  readonly path: readonly PathStep[];
}

/**
 * Shows how to do a task, by clicks and by commands. A path without clicks would only repeat the hint, so just its
 * note on why the shell is needed is shown.
 */
function HowTo({ text, hint, path }: HowToProps) {
  if (path.every(({ command }) => command !== undefined))
    return (
      <p>
        {path[0]?.note} <InlineMarkdown text={hint} />
      </p>
    );
  return (
    <>
      <p>{text('hint.clicks')}</p>
      <ClickPath steps={path} detail="all" />
      <p>
        {text('hint.commands')} <InlineMarkdown text={hint} />
      </p>
    </>
  );
}

export function TaskList({ text, tasks, paths }: Props) {
  return (
    <ol class="lc-tasks">
      {tasks.map((task) => (
        <li key={task.id}>
          <p>
            <b>{task.title}.</b> <InlineMarkdown text={task.task} />
          </p>
          <ul class="lc-goals">
            {task.goals.map((goal) => (
              <Goal key={goal.key} text={text} goal={goal} />
            ))}
          </ul>
          {task.hint ? (
            <details open={needsHint(task)}>
              <summary>{text('hint')}</summary>
              <HowTo text={text} hint={task.hint} path={paths[task.id] ?? []} />
            </details>
          ) : null}
        </li>
      ))}
    </ol>
  );
}
