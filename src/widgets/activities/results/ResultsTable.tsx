/** The results table of an assignment: a row per learner's submission, a column per task, and totals. */
import { X } from 'lucide-preact';
import { useMemo } from 'preact/hooks';
import type { AssignedTask } from '#course/assignment/assignment.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import type { ReceivedHandIn } from '#course/assignment/received.ts';
import { type Grades, type Row, scoreOf, totalOf } from '#course/assignment/table.ts';
import { helpVerdict } from '#course/progress/help.ts';
import { Status } from '../../ui/drawings/StatusIcon.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';
import type { Attempt } from './Details.tsx';
import { metText, StatusWord } from './Outcome.tsx';
import { helpText, type ResultsTexts, resultsTexts, taskTitle, timeText } from './texts.ts';
import './results-table.css';

/** The maximum number of task columns that fit across a printed page. */
const PRINTED_TASKS_MAX = 5;
/** The number of rows above which the table gets its own scroll bar. */
const UNSCROLLED_ROWS_MAX = 15;
/** The number of rows above which the browser lays out only those in view. */
const EAGER_ROWS_MAX = 100;

interface Shared {
  readonly tasks: readonly AssignedTask[];
  readonly isRunning: boolean;
  readonly onOpen: (attempt: Attempt) => void;
  readonly onRemove: (received: ReceivedHandIn) => void;
}

interface CellProps {
  readonly text: ResultsTexts;
  readonly title: string;
  readonly attempt: Attempt;
  readonly onOpen: Shared['onOpen'];
}

function Cell({ text, title, attempt, onOpen }: CellProps) {
  const { received, task, result } = attempt;
  const { status, help, harms = [], warnings = [], note, isCauseRight, namedCause } = result;
  const met = metText(text, task, result);
  const label = text('details.open', {
    status: text(`status.${status}`),
    name: plainText(received.name),
    title,
  });
  return (
    <>
      <button type="button" aria-haspopup="dialog" aria-label={label} onClick={() => onOpen(attempt)}>
        <StatusWord text={text} status={status} />
      </button>
      {met ? <div>{met}</div> : null}
      {harms.length > 0 ? (
        <div>
          <Status tone="degraded">{text('harms.count', { count: harms.length })}</Status>
        </div>
      ) : null}
      {isCauseRight === false ? <div>{text('cause.wrong.short')}</div> : null}
      {namedCause === '' ? <div>{text('cause.none.short')}</div> : null}
      {warnings.length > 0 && status === 'not-passed' ? <div>{text('warning.short')}</div> : null}
      {helpVerdict(help) === 'helped' ? (
        <div class="results-muted">{text('help.reported', { help: helpText(text, help) })}</div>
      ) : null}
      {note ? <div class="results-note">{text(`note.${note.reason}.short`)}</div> : null}
    </>
  );
}

function PersonRow({
  tasks,
  row,
  grades,
  isRunning,
  onOpen,
  onRemove,
}: Shared & { readonly row: Row; readonly grades: Grades }) {
  const lang = useLang();
  const text = resultsTexts(lang);
  const { received, hasNamesake } = row;
  const score = scoreOf(tasks, grades);
  const isWaiting = isRunning && !score;
  return useMemo(() => {
    const name = plainText(received.name);
    const time = timeText(lang, received.handedInAt);
    const ungraded = (
      <span class="results-muted">{text(isWaiting ? 'status.waiting' : 'status.not-graded')}</span>
    );
    return (
      <tr>
        <th scope="row">
          <bdi class="results-name">{name}</bdi>
          <div class="results-muted">{time}</div>
          {hasNamesake ? (
            <>
              <Status tone="degraded">{text('namesake')}</Status>
              <div class="results-muted">
                <bdi>{plainText(received.fileName)}</bdi>
              </div>
            </>
          ) : null}
        </th>
        <td data-label={text('column.passed')}>{score ? <b>{text('count', score)}</b> : ungraded}</td>
        {tasks.map((task) => {
          const result = grades.get(task.id);
          const title = taskTitle(tasks, task);
          return (
            <td key={task.id} data-label={title}>
              {result ? (
                <Cell text={text} title={title} onOpen={onOpen} attempt={{ received, task, result }} />
              ) : (
                ungraded
              )}
            </td>
          );
        })}
        <td class="results-remove">
          <button
            type="button"
            aria-label={text('remove', { name, time })}
            title={text('column.remove')}
            onClick={() => onRemove(received)}
          >
            <X />
          </button>
        </td>
      </tr>
    );
  }, [received, hasNamesake, grades, isWaiting]);
}

function Totals({ tasks, grades }: Pick<Shared, 'tasks'> & { readonly grades: readonly Grades[] }) {
  const text = resultsTexts(useLang());
  const scores = grades.flatMap((one) => scoreOf(tasks, one) ?? []);
  const complete = scores.filter(({ passed, total }) => total > 0 && passed === total);
  return (
    <tr>
      <th scope="row">{text('total')}</th>
      <td data-label={text('column.passed')}>
        {tasks.some(({ kind }) => kind !== 'lesson')
          ? text('total.all', { passed: complete.length, graded: scores.length })
          : null}
      </td>
      {tasks.map((task) => {
        const { passed, graded, helped, harmed } = totalOf(task, grades);
        return (
          <td key={task.id} data-label={taskTitle(tasks, task)}>
            <b>{text(task.kind === 'lesson' ? 'total.reported' : 'total.passed', { passed, graded })}</b>
            {harmed > 0 ? <div>{text('total.harmed', { count: harmed })}</div> : null}
            {helped > 0 ? <div class="results-muted">{text('total.helped', { count: helped })}</div> : null}
          </td>
        );
      })}
      <td class="results-remove" />
    </tr>
  );
}

interface Props extends Shared {
  readonly rows: readonly Row[];
  readonly gradesOf: (received: ReceivedHandIn) => Grades;
}

export function ResultsTable({ rows, gradesOf, ...shared }: Props) {
  const { tasks } = shared;
  const text = resultsTexts(useLang());
  const { ref, tabIndex } = useScrollStop<HTMLElement>();
  return (
    <>
      <section
        class="results-scroll"
        data-long={rows.length > UNSCROLLED_ROWS_MAX}
        data-lazy={rows.length > EAGER_ROWS_MAX}
        aria-label={text('table')}
        ref={ref}
        tabIndex={tabIndex}
      >
        <table
          class="results-table"
          aria-label={text('table')}
          style={{ '--tasks': tasks.length }}
          data-wide={tasks.length > PRINTED_TASKS_MAX}
        >
          <thead>
            <tr>
              <th scope="col">{text('column.name')}</th>
              <th scope="col">{text('column.passed')}</th>
              {tasks.map((task) => (
                <th key={task.id} scope="col">
                  {taskTitle(tasks, task)} <div class="results-muted">{text(`kind.${task.kind}`)}</div>
                </th>
              ))}
              <th scope="col" class="results-remove">
                <span class="sr-only">{text('column.remove')}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <PersonRow key={row.received.key} {...shared} row={row} grades={gradesOf(row.received)} />
            ))}
          </tbody>
          <tfoot>
            <Totals tasks={tasks} grades={rows.map(({ received }) => gradesOf(received))} />
          </tfoot>
        </table>
      </section>
      {rows.some(({ hasNamesake }) => hasNamesake) ? (
        <p>
          <Status tone="degraded">{text('namesake')}</Status>: {text('namesake.note')}
        </p>
      ) : null}
      <p class="results-muted">{text('table.note')}</p>
    </>
  );
}
