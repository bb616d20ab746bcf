/** The parts of the report that the page and the command line share. */

import { type Lang, LOCALES } from '#i18n/language.ts';
import type { Cluster } from '../assumptions.ts';
import { UNNAMED_CLUSTER } from '../inventory.ts';
import { gapsOf } from '../report/gaps.ts';
import type { Row } from '../report/types.ts';
import { verdictOf } from '../report/verdict.ts';
import { type Risk, risksOf } from '../risks/risks.ts';
import { gapTexts } from './gap-text.ts';
import { riskText } from './risk-text.ts';
import { groupRows, groupText, mergeKey, type RowGroup, type RowText } from './row-text.ts';
import type { ClusterTexts } from './texts.ts';
import { foundText } from './verdict-text.ts';
import { worstCaseTexts } from './worst-case-text.ts';

export type Finding = ReturnType<typeof riskText> & { readonly risk: Risk };

interface VerdictLine {
  readonly label: string;
  readonly text: string;
}

export interface Assessment {
  /** The overall verdict, which is `provisional` until every failure has been simulated. */
  readonly verdict: ReturnType<typeof verdictOf> | 'provisional';
  /** What was found, the worst downtime and the worst data loss. */
  readonly lines: readonly [VerdictLine, VerdictLine, VerdictLine];
  /** The three lines as one paragraph. */
  readonly summary: string;
  readonly findings: readonly Finding[];
  readonly notChecked: readonly string[];
}

export interface TableRow extends RowText {
  readonly rows: RowGroup;
  /** The risks that this row reveals. */
  readonly findings: readonly Finding[];
}

/**
 * Returns the report's verdict, summary, risks and unchecked topics as text.
 * @param rows The whole failure table. Without it, only the present state is assessed.
 */
export function assess(text: ClusterTexts, cluster: Cluster, rows?: readonly Row[]): Assessment {
  const risks = risksOf(cluster, rows ?? []);
  const gaps = gapsOf(cluster, rows ?? []);
  const findings = risks.map((risk) => ({ ...riskText(text, cluster, risk), risk }));
  const { downtime, loss } = rows
    ? worstCaseTexts(text, cluster.inventory, rows)
    : { downtime: text('verdict.notSimulated'), loss: text('verdict.notSimulated') };
  const found = foundText(text, { findings, gaps, isFinished: rows !== undefined });
  const lines = [
    {
      label: text('verdict.label.found'),
      text: cluster.assumptions.hasRedundantStorage ? text('verdict.redundantStorage', { found }) : found,
    },
    { label: text('verdict.label.downtime'), text: downtime },
    { label: text('verdict.label.loss'), text: loss },
  ] as const;
  return {
    verdict: rows ? verdictOf(risks, gaps) : 'provisional',
    lines,
    summary: lines.map((line) => `${line.label}: ${line.text}.`).join(' '),
    findings,
    notChecked: gapTexts(text, cluster, gaps),
  };
}

interface CommandBlock {
  readonly node: string;
  readonly lines: string[];
  readonly condition?: string;
}

/** A fix's commands in blocks that are safe to paste at once: on the same node, with nothing to check in between. */
export function commandBlocks({ commands }: Pick<Finding, 'commands'>): CommandBlock[] {
  const blocks: CommandBlock[] = [];
  for (const { node, line, condition } of commands) {
    const last = blocks.at(-1);
    if (last?.node === node && !condition) last.lines.push(line);
    else blocks.push({ node, lines: [line], condition });
  }
  return blocks;
}

/** The table for display, with equal rows merged. */
export function tableOf(
  text: ClusterTexts,
  { inventory }: Cluster,
  rows: readonly Row[],
  findings: readonly Finding[],
): TableRow[] {
  const findingsOf = ({ failure }: Row) => findings.filter(({ risk }) => risk.rows.includes(failure.id));
  const keyOf = (row: Row) =>
    `${findingsOf(row).map(({ risk }) => risk.id)} ${mergeKey(text, inventory, row)}`;
  return groupRows(rows, keyOf).map((group) => ({
    ...groupText(text, inventory, group),
    rows: group,
    findings: findingsOf(group[0]),
  }));
}

export function titleText(text: ClusterTexts, { inventory: { name } }: Cluster): string {
  return name === UNNAMED_CLUSTER ? text('title.unnamed') : text('title', { name });
}

/** The local day as `2026-03-02`. */
export function isoDay(date: Date): string {
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

/** Describes when the report was made and when its data was collected. Both days are passed in ISO format. */
export function dateText(text: ClusterTexts, lang: Lang, today: string, dataDay?: string): string {
  const format = (day: string) => {
    const date = new Date(day);
    if (Number.isNaN(date.getTime())) return day;
    return date.toLocaleDateString(LOCALES[lang], { dateStyle: 'long', timeZone: 'UTC' });
  };
  const data = dataDay ? text('report.dataDate', { date: format(dataDay) }) : text('report.noDataDate');
  return `${text('report.date', { date: format(today) })} ${data}`;
}
