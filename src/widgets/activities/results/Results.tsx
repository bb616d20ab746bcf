/**
 * The trainer's results page: accepts the learners' submitted files (hand-ins), reports any problem with them, and
 * shows the grades.
 */
import { useId, useRef } from 'preact/hooks';
import {
  EMPTY_INBOX,
  HAND_INS_MAX,
  handInsFor,
  shownAssignmentId,
  withoutHandIn,
} from '#course/assignment/inbox.ts';
import { plainText } from '#course/assignment/plain-text.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { Select } from '../../ui/controls/Select.tsx';
import { FileDrop } from '../../ui/files/FileDrop.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { FileMessages } from './FileMessages.tsx';
import './results.css';
import { resultsTexts, timeText } from './texts.ts';
import { useInbox } from './useInbox.ts';

function Results({ tickets }: { readonly tickets: readonly TicketEntry[] }) {
  const lang = useLang();
  const text = resultsTexts(lang);
  const { inbox, change, unread, add, dialog } = useInbox();
  const { assignments, handIns, refusals } = inbox;
  const id = shownAssignmentId(inbox);
  const assignment = id === undefined ? undefined : assignments.get(id)?.assignment;
  const report = useModule(() => import('./Report.tsx'), assignment !== undefined);
  const selectId = useId();
  const root = useRef<HTMLDivElement>(null);
  const focusPicker = () => root.current?.querySelector<HTMLElement>('.file-drop button')?.focus();
  const hasFiles = assignments.size + handIns.length + refusals.length > 0;
  const counts = [
    text('files.loaded', { count: handIns.length }),
    ...(refusals.length > 0 ? [text('files.refused', { count: refusals.length })] : []),
    ...(handIns.some((one) => !assignments.has(one.assignment.id)) ? [text('files.waiting')] : []),
  ];
  const status = hasFiles
    ? counts.join(' ')
    : text('files.limit', { count: HAND_INS_MAX.toLocaleString(lang) });
  return (
    <div class="results not-content" ref={root}>
      <FileDrop
        label={text('files.choose')}
        accept=".json,application/json,text/plain"
        isMultiple
        onFiles={add}
      />
      <div class="results-files" data-unread={unread}>
        <p role="status">{unread > 0 ? text('files.reading', { count: unread }) : status}</p>
        {refusals.length > 0 ? (
          <button
            type="button"
            class="button-link"
            onClick={() => change((before) => ({ ...before, refusals: [] }), focusPicker)}
          >
            {text('files.dismiss')}
          </button>
        ) : null}
        {hasFiles ? (
          <button type="button" class="button-link" onClick={() => change(() => EMPTY_INBOX, focusPicker)}>
            {text('files.clear')}
          </button>
        ) : null}
      </div>
      <FileMessages inbox={inbox} shownId={id} />
      {id !== undefined && assignments.size > 1 ? (
        <Select
          id={selectId}
          label={text('assignment')}
          value={id}
          options={[...assignments].map(([value, { assignment: one }]) => ({
            value,
            label: text('assignment.option', {
              title: plainText(one.title),
              time: timeText(lang, one.createdAt),
              count: handInsFor(inbox, value).length,
            }),
          }))}
          onChange={(chosenId) => change((before) => ({ ...before, chosenId }))}
        />
      ) : null}
      {report && assignment && id !== undefined ? (
        <report.Report
          tickets={tickets}
          id={id}
          assignment={assignment}
          handIns={handIns}
          onRemove={(received, onRemoved) => change((before) => withoutHandIn(before, received), onRemoved)}
        />
      ) : null}
      {dialog}
    </div>
  );
}

export default withErrorBoundary(Results);
