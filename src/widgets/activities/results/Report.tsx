/** The results of one assignment: progress, the table, what most people missed, and the export. */
import { Download, Printer } from 'lucide-preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Assignment } from '#course/assignment/assignment.ts';
import { handInsFor } from '#course/assignment/inbox.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import type { ReceivedHandIn } from '#course/assignment/received.ts';
import { rowsOf } from '#course/assignment/table.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { fileNameOf } from '#course/files/file-name.ts';
import { startOf } from '../../study/grading/grading.ts';
import { saveFile } from '../../ui/browser/save-file.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { JobBar } from '../../ui/job/JobBar.tsx';
import { type Attempt, Details } from './Details.tsx';
import { MostMissed } from './MostMissed.tsx';
import { ResultsTable } from './ResultsTable.tsx';
import { resultsCsv } from './results-csv.ts';
import { resultsTexts } from './texts.ts';
import { useGrading } from './useGrading.ts';

interface Props {
  readonly tickets: readonly TicketEntry[];
  readonly id: string;
  readonly assignment: Assignment;
  /** All loaded hand-ins, including those for other assignments. */
  readonly handIns: readonly ReceivedHandIn[];
  readonly onRemove: (received: ReceivedHandIn, onRemoved: () => void) => void;
}

export function Report({ tickets, id, assignment, handIns: all, onRemove }: Props) {
  const lang = useLang();
  const text = resultsTexts(lang);
  const { tasks, title } = assignment;
  const rows = useMemo(() => rowsOf(handInsFor({ handIns: all }, id), lang), [all, id]);
  const handIns = useMemo(() => rows.map(({ received }) => received), [rows]);
  const grading = useGrading({ tickets, assignment, handIns });
  const { phase, stop, gradesOf, material, revision } = grading;
  const [opened, setOpened] = useState<Attempt>();
  const heading = useRef<HTMLHeadingElement>(null);
  const focusHeading = () => heading.current?.focus({ preventScroll: true });
  const hadJobFocus = useRef(false);
  useEffect(() => {
    // Restore the focus after the Cancel button has disappeared.
    if (phase === 'done' && hadJobFocus.current && document.activeElement === document.body) focusHeading();
  }, [phase]);

  const isRunning = phase === 'running';
  // Every result from the worker re-renders this component, so rebuild the table only when the gradebook's `revision`
  // changes.
  const results = useMemo(() => {
    const remove = (received: ReceivedHandIn) => onRemove(received, focusHeading);
    return (
      <>
        <ResultsTable
          tasks={tasks}
          rows={rows}
          gradesOf={gradesOf}
          isRunning={isRunning}
          onOpen={setOpened}
          onRemove={remove}
        />
        <MostMissed tasks={tasks} grades={handIns.map(gradesOf)} />
      </>
    );
  }, [rows, revision, isRunning]);

  const counts = { done: grading.graded, total: rows.length };
  const state = stop ?? (isRunning ? 'running' : 'done');
  const saveCsv = () =>
    saveFile(
      fileNameOf(['results', title], 'csv'),
      resultsCsv(lang, tasks, rows, gradesOf),
      'text/csv;charset=utf-8',
    );
  return (
    <section class="results-report" aria-labelledby="results-title" data-phase={phase}>
      <div class="results-head">
        <h2 id="results-title" ref={heading} tabIndex={-1}>
          <bdi>{plainText(title)}</bdi>
        </h2>
        <p class="button-row">
          <Button disabled={rows.length === 0} onClick={saveCsv}>
            <Download /> {text('csv')}
          </Button>
          <Button disabled={rows.length === 0} onClick={() => print()}>
            <Printer /> {text('print')}
          </Button>
        </p>
      </div>
      <p role="status">{rows.length === 0 ? text('grading.none') : text(`grading.${state}`, counts)}</p>
      <div
        class="results-job"
        onFocusIn={() => {
          hadJobFocus.current = true;
        }}
      >
        <JobBar
          phase={phase}
          progress={counts.done / Math.max(1, counts.total)}
          label={text('grading.progress', counts)}
          buttonLabels={{ cancel: text('grading.cancel'), again: text('grading.continue') }}
          run={grading.resume}
          cancel={grading.cancel}
        />
      </div>
      {rows.length > 0 ? results : null}
      {opened ? (
        <Details
          tasks={tasks}
          attempt={opened}
          start={material && startOf(material, opened.task.id)}
          onClose={() => setOpened(undefined)}
        />
      ) : null}
    </section>
  );
}
