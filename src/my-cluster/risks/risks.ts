/** Derives the risks of a cluster from its present state and its failure table. */
import type { Cluster } from '../assumptions.ts';
import type { Row } from '../report/types.ts';
import { RISK_KINDS, type RiskCode, SEVERITIES, type Severity } from './codes.ts';
import { type Finding, indexCluster } from './finding.ts';
import { currentStateFindings } from './present.ts';
import { rowFindings } from './table.ts';

export interface Risk {
  /** An id that is unique within a report and stable across reports. */
  readonly id: string;
  readonly code: RiskCode;
  readonly severity: Severity;
  /** The ids of the failure table's rows that reveal this risk. */
  readonly rows: readonly string[];
  /** One finding for each guest, node or other object that the risk concerns. */
  readonly findings: readonly Finding[];
  /** The risk rests only on assumptions, not on pasted data. */
  readonly isAssumed: boolean;
}

interface Group {
  readonly findings: Map<string, Finding>;
  readonly rows: Set<string>;
  rank: number;
  isAssumed: boolean;
}

const ORDER = Object.keys(RISK_KINDS);

/**
 * Returns the finding's index in `SEVERITIES`. A critical finding that rests on an assumption is downgraded to a
 * warning.
 */
function rankOf({ code, severity = RISK_KINDS[code].severity, isAssumed }: Finding): number {
  return SEVERITIES.indexOf(isAssumed && severity === 'critical' ? 'warning' : severity);
}

/**
 * Returns the cluster's risks, most severe first. Without the failure table's `rows`, only the present state is
 * assessed.
 */
export function risksOf(cluster: Cluster, rows: readonly Row[] = []): Risk[] {
  const lookup = indexCluster(cluster);
  const groups = new Map<RiskCode, Group>();
  const add = (finding: Finding, row?: string) => {
    const { code, guest, node, name, usedPercent } = finding;
    const group = groups.get(code) ?? {
      findings: new Map(),
      rows: new Set(),
      rank: rankOf(finding),
      isAssumed: true,
    };
    groups.set(code, group);
    group.findings.set(`${guest} ${node} ${name}`, { code, guest, node, name, usedPercent });
    group.rank = Math.min(group.rank, rankOf(finding));
    group.isAssumed &&= finding.isAssumed === true;
    if (row !== undefined) group.rows.add(row);
  };
  for (const finding of currentStateFindings(lookup)) add(finding);
  for (const row of rows) for (const finding of rowFindings(lookup, row)) add(finding, row.failure.id);
  return [...groups]
    .sort(
      ([oneCode, one], [otherCode, other]) =>
        one.rank - other.rank || ORDER.indexOf(oneCode) - ORDER.indexOf(otherCode),
    )
    .map(([code, { findings, rows, rank, isAssumed }]) => ({
      id: code,
      code,
      severity: SEVERITIES[rank] ?? 'note',
      rows: [...rows],
      findings: [...findings.values()],
      isAssumed,
    }));
}
