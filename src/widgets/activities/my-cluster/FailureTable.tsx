/** The "My cluster" report's table of simulated failures and their effects, with equal rows merged. */
import { useMemo, useState } from 'preact/hooks';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { type Finding, type TableRow, tableOf } from '#my-cluster/sentences/report-text.ts';
import { type ClusterTexts, myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { riskElementId } from './Risks.tsx';
import { Statements } from './Statements.tsx';

const COLUMNS = ['failure', 'quorum', 'effect', 'downtime', 'loss', 'open'] as const;

interface Props {
  readonly cluster: Cluster;
  readonly rows: readonly Row[];
  readonly findings: readonly Finding[];
}

interface RowProps {
  readonly text: ClusterTexts;
  readonly row: TableRow;
  readonly onOpen: () => void;
}

/** Moves the focus to a risk's entry. An anchor link would overwrite a shared cluster in the URL fragment. */
function showRisk(finding: Finding): void {
  document.getElementById(riskElementId(finding))?.focus();
}

function FailureRow({ text, row, onOpen }: RowProps) {
  const { title, detail, quorum, effects, downtime, loss, canOpen, findings } = row;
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
        {findings.map((finding) => (
          <button
            key={finding.risk.id}
            type="button"
            class="button-link mc-link"
            onClick={() => showRisk(finding)}
          >
            {text(`severity.${finding.risk.severity}`)}: {finding.title}
          </button>
        ))}
      </td>
      <td data-label={text('column.downtime')}>{downtime}</td>
      <td data-label={text('column.loss')}>{loss}</td>
      <td class="mc-screen">
        {canOpen ? (
          <Button aria-label={`${text('open')}: ${title} ${detail}`.trim()} onClick={onOpen}>
            {text('open')}
          </Button>
        ) : null}
      </td>
    </tr>
  );
}

export function FailureTable({ cluster, rows, findings }: Props) {
  const text = myClusterTexts(useLang());
  const table = useMemo(() => tableOf(text, cluster, rows, findings), [rows, findings]);
  const [opened, setOpened] = useState<Row>();
  const workbench = useModule(() => import('./RowWorkbench.tsx'), opened !== undefined);
  return (
    <div class="mc-failures">
      <Table
        class="mc-table"
        label={text('report.title')}
        headings={COLUMNS.map((column) => text(`column.${column}`))}
      >
        {table.map((row) => (
          <FailureRow
            key={row.rows[0].failure.id}
            text={text}
            row={row}
            onOpen={() => setOpened(row.rows[0])}
          />
        ))}
      </Table>
      <p class="mc-muted">{text('report.footnote')}</p>
      {opened && workbench ? (
        <workbench.RowWorkbench cluster={cluster} row={opened} onClose={() => setOpened(undefined)} />
      ) : null}
    </div>
  );
}
