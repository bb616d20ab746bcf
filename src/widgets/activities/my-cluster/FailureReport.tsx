/** Runs the simulation in the worker and shows each row as it arrives. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Cluster } from '../../../course/inspect/inventory.ts';
import type { ReportPart, Row } from '../../../course/inspect/report/simulate.ts';
import type { ClusterTexts } from '../../../course/inspect/sentences/names.ts';
import { rowText } from '../../../course/inspect/sentences/row-text.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { JobBar } from '../../ui/job/JobBar.tsx';
import { type Job, useJob } from '../../ui/job/useJob.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { Statements } from './Statements.tsx';
import { myClusterTexts } from './texts.ts';

import './failures.css';

const COLUMNS = ['failure', 'quorum', 'effect', 'downtime', 'loss', 'open'] as const;
/** Typing in an assumption should not start a simulation with every key. */
const DEBOUNCE_MS = 300;

interface Props {
  readonly lang: Lang;
  readonly cluster: Cluster;
}

function TableRow({
  lang,
  cluster,
  row,
  onOpen,
}: Props & { readonly row: Row; readonly onOpen: () => void }) {
  const text = myClusterTexts(lang);
  const { title, detail, quorum, effects, downtime, loss, canOpen } = useMemo(
    () => rowText(text, cluster.inventory, row),
    [row],
  );
  return (
    <tr>
      <th scope="row">
        {title} <small>{detail}</small>
      </th>
      <td data-label={text('column.quorum')}>
        {quorum ? <span data-tone={quorum.tone}>{quorum.text}</span> : '–'}
      </td>
      <td>
        <Statements statements={effects} />
      </td>
      <td data-label={text('column.downtime')}>{downtime}</td>
      <td data-label={text('column.loss')}>{loss}</td>
      <td class="mc-screen">
        {canOpen ? (
          <button
            type="button"
            class="button"
            aria-label={`${text('open')}: ${title} ${detail}`.trim()}
            onClick={onOpen}
          >
            {text('open')}
          </button>
        ) : null}
      </td>
    </tr>
  );
}

/** Building the cluster is about the first half of the work. */
function progressOf(text: ClusterTexts, parts: readonly ReportPart[], done: number) {
  const total = parts.find((part) => part.kind === 'built')?.rows;
  if (total !== undefined)
    return { progress: 0.5 + done / total / 2, label: text('report.progress', { done, total }) };
  const built = parts.findLast((part) => part.kind === 'building')?.progress ?? 0;
  return { progress: built / 2, label: text('report.building') };
}

function statusOf(text: ClusterTexts, { phase, parts }: Job<Cluster, ReportPart>, total: number): string {
  const error = parts.find((part) => part.kind === 'error');
  if (error) return text('report.error', { message: error.message });
  if (phase === 'done') return total === 0 ? text('report.nothing') : text('report.done', { total });
  return phase === 'cancelled' || phase === 'broken' ? text(`report.${phase}`) : '';
}

export function FailureReport({ lang, cluster }: Props) {
  const text = myClusterTexts(lang);
  const job = useJob<Cluster, ReportPart>('my-cluster');
  const [opened, setOpened] = useState<Row>();
  const bench = useModule(() => import('./RowWorkbench.tsx'), opened !== undefined);
  useEffect(() => {
    job.clear();
    const timeout = setTimeout(() => job.run(cluster), DEBOUNCE_MS);
    return () => clearTimeout(timeout);
  }, [cluster]);
  const rows = job.parts.flatMap((part) => (part.kind === 'row' ? [part.row] : []));
  const startMs = job.parts.find((part) => part.kind === 'built')?.startMs ?? 0;
  return (
    <div class="mc-failures" data-phase={job.phase}>
      <JobBar
        {...progressOf(text, job.parts, rows.length)}
        phase={job.phase}
        words={{ cancel: text('report.cancel'), again: text('report.again') }}
        run={() => job.run(cluster)}
        cancel={job.cancel}
      />
      <p class="mc-muted" role="status">
        {statusOf(text, job, rows.length)}
      </p>
      {rows.length > 0 ? (
        <>
          <Table label={text('report.title')} headings={COLUMNS.map((column) => text(`column.${column}`))}>
            {rows.map((row) => (
              <TableRow
                key={JSON.stringify(row.failure.faults)}
                {...{ lang, cluster, row }}
                onOpen={() => setOpened(row)}
              />
            ))}
          </Table>
          <p class="mc-muted">{text('report.footnote')}</p>
        </>
      ) : null}
      {opened && bench ? (
        <bench.RowWorkbench
          {...{ lang, cluster, startMs }}
          row={opened}
          onClose={() => setOpened(undefined)}
        />
      ) : null}
    </div>
  );
}
