/**
 * The learner's view of one assignment: the trainer's note, the tasks with their status, a link to the next task and
 * the form for handing in.
 */
import { Circle, CircleCheck, CircleDot, CircleSlash, CircleX } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { workKey } from '#course/assignment/saved.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { withLessonRead } from '#course/progress/added-lessons.ts';
import { writtenAt } from '#course/progress/saved-progress.ts';
import { LinkButton } from '../../../ui/controls/Button.tsx';
import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { useLang } from '../../../ui/frame/lang.ts';
import { useModule } from '../../../ui/frame/useModule.ts';
import { progressStore } from '../../../ui/progress/store.ts';
import { assignmentTexts, taskSummaryText, totalText } from '../texts.ts';
import { HandInForm } from './HandInForm.tsx';
import { RemoveButton } from './RemoveButton.tsx';
import {
  type AssignmentContext,
  doneText,
  hasFailed,
  isTaskPending,
  type OwnVerdicts,
  type TaskRow,
  taskRows,
} from './task-rows.ts';

const ICONS = {
  new: Circle,
  started: CircleDot,
  grading: CircleDot,
  done: CircleDot,
  passed: CircleCheck,
  failed: CircleX,
  unknown: CircleSlash,
};

interface RowProps {
  readonly row: TaskRow;
  readonly verdicts: OwnVerdicts;
}

/** The status to show. A finished task stays `done` only if grading has broken off. */
function shownStatus({ row: { task, status }, verdicts }: RowProps): keyof typeof ICONS {
  const verdict = verdicts.byTask.get(task.id);
  if (status !== 'done') return status;
  if (!verdict) return verdicts.isGrading ? 'grading' : 'done';
  if (verdict.status === 'passed') return 'passed';
  return hasFailed(verdict) ? 'failed' : 'unknown';
}

function Status(props: RowProps) {
  const { row, verdicts } = props;
  const { task, title, status, required = [] } = row;
  const text = assignmentTexts(useLang());
  if (task.kind === 'lesson' && status !== 'unknown')
    return (
      <Checkbox
        label={
          <>
            {text('read')}
            <span class="sr-only">: {title}</span>
          </>
        }
        value={status === 'done'}
        onChange={(isRead) =>
          isRead
            ? progressStore.update((record) => withLessonRead(record, task.lesson, required, Date.now()))
            : progressStore.set('lessons', task.lesson, undefined)
        }
      />
    );
  const shown = shownStatus(props);
  const label = status === 'done' ? verdicts.byTask.get(task.id)?.label : undefined;
  const Icon = ICONS[shown];
  return (
    <p class="assignment-status" data-status={shown}>
      <Icon /> {label ?? text(`status.${shown === 'grading' ? shown : status}`)}
    </p>
  );
}

function Row({ row, verdicts }: RowProps) {
  const lang = useLang();
  const text = assignmentTexts(lang);
  const { task, title, href, status } = row;
  const reason = status === 'done' ? verdicts.byTask.get(task.id)?.reason : undefined;
  return (
    <li>
      <div>
        <p class="assignment-name">{href ? <a href={href}>{title}</a> : title}</p>
        <p class="assignment-facts">
          {taskSummaryText(lang, task)}
          {task.kind === 'exercise' && ` · ${text('notOfCourse')}`}
        </p>
        {status === 'unknown' && <p class="assignment-facts">{text('unknownTask')}</p>}
        {reason ? <p class="assignment-facts">{reason}</p> : null}
      </div>
      <Status row={row} verdicts={verdicts} />
    </li>
  );
}

interface Props {
  readonly context: AssignmentContext;
  readonly tickets: readonly TicketEntry[];
  readonly onList: () => void;
  readonly onRemove: (id: string) => void;
}

export function Overview({ context, tickets, onList, onRemove }: Props) {
  const { lang, record, id, assignment } = context;
  const { title, note, tasks } = assignment;
  const text = assignmentTexts(lang);
  const rows = taskRows(context);
  const next = rows.find(isTaskPending);
  const finished = rows.flatMap(({ task, status }) =>
    status === 'done' && task.kind !== 'lesson' ? task : [],
  );
  const workVersion = finished
    .map((task) => `${task.id} ${writtenAt(record, 'runs', workKey(id, task.id))}`)
    .join();
  const grader = useModule(() => import('./OwnGrader.tsx'), finished.length > 0);
  const [verdicts, setVerdicts] = useState<OwnVerdicts>({ byTask: new Map(), isGrading: true });
  return (
    <>
      {grader && finished.length > 0 ? (
        <grader.OwnGrader
          key={workVersion}
          context={context}
          tickets={tickets}
          tasks={finished}
          onChange={setVerdicts}
        />
      ) : null}
      <div class="learner-overview">
        <div class="assignment-stack">
          <div>
            <h2 class="learner-title" tabIndex={-1}>
              {title}
            </h2>
            <p class="assignment-facts">{`${totalText(lang, tasks)} · ${doneText(lang, rows)}`}</p>
          </div>
          {note && <p class="learner-note">{note}</p>}
          {next?.href && (
            <p>
              <LinkButton isPrimary href={next.href}>
                {text(next.status === 'new' ? 'start' : 'continue', { title: next.title })}
              </LinkButton>
            </p>
          )}
          <ol class="plain-list assignment-rows is-numbered" aria-label={text('tasks')}>
            {rows.map((row) => (
              <Row key={row.task.id} row={row} verdicts={verdicts} />
            ))}
          </ol>
          {tasks.some((task) => task.kind !== 'lesson' && !('questions' in task)) ? (
            <p class="assignment-facts">{text('harmRule')}</p>
          ) : null}
        </div>
        <HandInForm context={context} rows={rows} verdicts={verdicts} />
      </div>
      <div class="learner-foot">
        <button type="button" class="button-link" onClick={onList}>
          {text('all')}
        </button>
        <RemoveButton title={title} onRemove={() => onRemove(id)} />
      </div>
    </>
  );
}
