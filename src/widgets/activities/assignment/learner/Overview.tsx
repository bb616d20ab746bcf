/**
 * The learner's view of one assignment: the trainer's note, the tasks with their status, a link to the next task and
 * the form for handing in.
 */
import { Circle, CircleCheck, CircleDot, CircleSlash, CircleX } from 'lucide-preact';
import { withLessonRead } from '#course/record/added-lessons.ts';
import type { Lang } from '#i18n/language.ts';
import { LinkButton } from '../../../ui/controls/Button.tsx';
import { Checkbox } from '../../../ui/controls/Checkbox.tsx';
import { recordStore } from '../../../ui/record/store.ts';
import { assignmentTexts, taskSummaryText, totalText } from '../texts.ts';
import { HandInForm } from './HandInForm.tsx';
import { RemoveButton } from './RemoveButton.tsx';
import { type AssignmentContext, doneText, isTaskPending, type TaskRow, taskRows } from './task-rows.ts';

const ICONS = { new: Circle, started: CircleDot, done: CircleCheck, failed: CircleX, unknown: CircleSlash };

function Status({
  lang,
  row: { task, title, status, isFailed, required = [] },
}: {
  readonly lang: Lang;
  readonly row: TaskRow;
}) {
  const text = assignmentTexts(lang);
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
            ? recordStore.update((record) => withLessonRead(record, task.lesson, required, Date.now()))
            : recordStore.set('lessons', task.lesson, undefined)
        }
      />
    );
  const shown = isFailed ? 'failed' : status;
  const Icon = ICONS[shown];
  return (
    <p class="assignment-status" data-status={shown}>
      <Icon /> {text(`status.${shown}`)}
    </p>
  );
}

function Row({ lang, row }: { readonly lang: Lang; readonly row: TaskRow }) {
  const text = assignmentTexts(lang);
  const { task, title, href, status } = row;
  return (
    <li>
      <div>
        <p class="assignment-name">{href ? <a href={href}>{title}</a> : title}</p>
        <p class="assignment-facts">
          {taskSummaryText(lang, task)}
          {task.kind === 'exercise' && ` · ${text('notOfCourse')}`}
        </p>
        {status === 'unknown' && <p class="assignment-facts">{text('unknownTask')}</p>}
      </div>
      <Status lang={lang} row={row} />
    </li>
  );
}

interface Props {
  readonly context: AssignmentContext;
  readonly onList: () => void;
  readonly onRemove: (id: string) => void;
}

export function Overview({ context, onList, onRemove }: Props) {
  const { lang, id, assignment } = context;
  const { title, note, tasks } = assignment;
  const text = assignmentTexts(lang);
  const rows = taskRows(context);
  const next = rows.find(isTaskPending);
  return (
    <>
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
              <Row key={row.task.id} lang={lang} row={row} />
            ))}
          </ol>
          {tasks.some((task) => task.kind !== 'lesson' && !('questions' in task)) ? (
            <p class="assignment-facts">{text('harmRule')}</p>
          ) : null}
        </div>
        <HandInForm context={context} rows={rows} />
      </div>
      <div class="learner-foot">
        <button type="button" class="button-link" onClick={onList}>
          {text('all')}
        </button>
        <RemoveButton lang={lang} title={title} onRemove={() => onRemove(id)} />
      </div>
    </>
  );
}
