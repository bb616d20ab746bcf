/** The tasks of the exercise, with the verdict on each goal once there is one. */
import type { Task, TaskGoal } from '../../../course/inspect/lab-check/result.ts';
import type { Blind } from '../../../course/inspect/lab-check/sight.ts';
import { Status } from '../../ui/drawings/Sign.tsx';
import { Words } from '../../ui/text/Words.tsx';
import type { LabCheckTexts } from './texts.ts';

const TONES = { met: 'healthy', unmet: 'failed', unseen: 'unknown' } as const;

function blindText(text: LabCheckTexts, blind: Blind, evidence: readonly string[]): string {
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
  const notes = new Set([...advice, ...blind.map((each) => blindText(text, each, evidence))]);
  return (
    <li data-goal={goal.key} data-verdict={verdict}>
      {verdict ? <Status tone={TONES[verdict]}>{text(`verdict.${verdict}`)}</Status> : null}{' '}
      <div>
        <Words text={goal.text} />
        {[...notes].filter(Boolean).map((note) => (
          <p key={note} class="lc-note">
            <Words text={note} />
          </p>
        ))}
      </div>
    </li>
  );
}

/** A goal that is not met and has no advice of its own gets the commands of its task. */
const needsHint = ({ goals }: Task) => goals.some(({ advice }) => advice?.length === 0);

export function TaskList({ text, tasks }: { readonly text: LabCheckTexts; readonly tasks: readonly Task[] }) {
  return (
    <ol class="lc-tasks">
      {tasks.map((task) => (
        <li key={task.id}>
          <p>
            <b>{task.title}.</b> <Words text={task.task} />
          </p>
          <ul class="lc-goals">
            {task.goals.map((goal) => (
              <Goal key={goal.key} {...{ text, goal }} />
            ))}
          </ul>
          {task.hint ? (
            <details open={needsHint(task)}>
              <summary>{text('hint')}</summary>
              <Words text={task.hint} />
            </details>
          ) : null}
        </li>
      ))}
    </ol>
  );
}
