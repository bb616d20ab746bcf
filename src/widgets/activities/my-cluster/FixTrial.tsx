/**
 * Simulates the user's pasted cluster with one suggested fix applied, and compares the failure reports before and
 * after the fix.
 */
import { useMemo } from 'preact/hooks';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { type Change, changesOf, harmText, riskChangeText } from '#my-cluster/sentences/fix-text.ts';
import { type Assessment, assess, type Finding } from '#my-cluster/sentences/report-text.ts';
import type { RowText } from '#my-cluster/sentences/row-text.ts';
import type { ClusterTexts } from '#my-cluster/sentences/texts.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Table } from '../../ui/readouts/Table.tsx';
import { Progress } from './Progress.tsx';
import { Badge, Verdict, VerdictLines } from './Severity.tsx';
import { Statements } from './Statements.tsx';
import { useSimulation } from './useSimulation.ts';

interface Props {
  readonly text: ClusterTexts;
  readonly cluster: Cluster;
  readonly rows: readonly Row[];
  readonly assessment: Assessment;
  readonly finding: Finding;
  readonly fixed: Cluster;
}

const SIDES = ['before', 'after'] as const;

function Result({ text, row }: { readonly text: ClusterTexts; readonly row?: RowText }) {
  if (!row) return <small>{text('trial.absent')}</small>;
  const { quorum, effects, downtime, loss } = row;
  const quorumStatement = quorum ? [{ ...quorum, text: `${text('column.quorum')}: ${quorum.text}` }] : [];
  return (
    <div>
      <Statements statements={[...quorumStatement, ...effects]} />
      <small>
        {text('column.downtime')}: {downtime} · {text('column.loss')}: {loss}
      </small>
    </div>
  );
}

function ChangedRow({ text, change }: { readonly text: ClusterTexts; readonly change: Change }) {
  const { title, detail } = change.before ?? change.after ?? {};
  return (
    <tr>
      <th scope="row">
        {title} <small>{detail}</small>
        {change.harm ? <Badge tone="failed" word={text('trial.worseMark')} /> : null}
      </th>
      {SIDES.map((side) => (
        <td key={side} data-label={text(`trial.${side}`)}>
          <Result text={text} row={change[side]} />
        </td>
      ))}
    </tr>
  );
}

export function FixTrial({ text, cluster, rows, assessment, finding, fixed }: Props) {
  const simulation = useSimulation(fixed);
  const newRows = simulation.phase === 'done' ? simulation.rows : undefined;
  const result = useMemo(() => {
    if (!newRows) return undefined;
    const after = assess(text, fixed, newRows);
    return {
      verdicts: { before: assessment, after },
      summary: riskChangeText(text, finding, assessment.findings, after.findings),
      changes: changesOf(
        text,
        { inventory: cluster.inventory, rows },
        { inventory: fixed.inventory, rows: newRows },
      ),
    };
  }, [newRows]);
  return (
    <div class="mc-trial">
      <Progress text={text} simulation={simulation} />
      <div role="status" {...announced}>
        <p>
          {result ? <b>{result.summary}</b> : null}{' '}
          {result?.changes.length === 0 ? text('trial.unchanged') : null}
        </p>
        <p class="mc-problem">{(result && harmText(text, result.changes)) || null}</p>
      </div>
      {result ? (
        <Table
          class="mc-table"
          label={text('trial.title', { title: finding.title })}
          headings={[text('column.failure'), ...SIDES.map((side) => text(`trial.${side}`))]}
        >
          <tr>
            <th scope="row">{text('report.verdict')}</th>
            {SIDES.map((side) => (
              <td key={side} data-label={text(`trial.${side}`)}>
                {/* A green badge would contradict the warning that the fix makes a failure worse. */}
                {side === 'after' &&
                result.verdicts.after.verdict === 'ok' &&
                result.changes.some(({ harm }) => harm) ? (
                  <VerdictLines assessment={result.verdicts.after} />
                ) : (
                  <Verdict text={text} assessment={result.verdicts[side]} />
                )}
              </td>
            ))}
          </tr>
          {result.changes.map((change) => (
            <ChangedRow key={change.id} text={text} change={change} />
          ))}
        </Table>
      ) : null}
    </div>
  );
}
