/** Formats the failure report of `quorate inspect` as plain text, with the same sentences as the "My cluster" page. */

import type { Lang } from '#i18n/language.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Paste } from '#my-cluster/parse/paste.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import { poolText, rangeText } from '#my-cluster/sentences/input-text.ts';
import { guestLabel, guestSummary } from '#my-cluster/sentences/names.ts';
import { neverChecked } from '#my-cluster/sentences/never-checked.ts';
import {
  assess,
  commandBlocks,
  dateText,
  type Finding,
  isoDay,
  type TableRow,
  tableOf,
  titleText,
} from '#my-cluster/sentences/report-text.ts';
import { type ClusterTexts, myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { withAssumedStorage } from '#my-cluster/simulated-copy/guests.ts';
import { simulateRows } from './simulate.ts';
import { sitePath } from './site-path.ts';

/** Caps the lists that describe the input. Risks and failures are never truncated. */
const ENTRIES_MAX = 200;

function section(text: ClusterTexts, title: string, entries: readonly string[]): string[] {
  const more =
    entries.length > ENTRIES_MAX ? [text('read.more', { count: entries.length - ENTRIES_MAX })] : [];
  return entries.length === 0
    ? []
    : ['', title, ...[...entries.slice(0, ENTRIES_MAX), ...more].map((entry) => `  ${entry}`)];
}

function nodeLines(text: ClusterTexts, { inventory }: Cluster): string[] {
  return inventory.nodes.flatMap(({ name, addresses, isOffline }) => [
    [name, ...addresses, ...(isOffline ? [text('offlineMark')] : [])].join('  '),
    ...inventory.guests
      .filter(({ node }) => node === name)
      .map((guest) => `  ${guestLabel(guest)}  ${guestSummary(text, guest)}`.trimEnd()),
    ...inventory.pools
      .filter(({ node }) => node === name)
      .map((pool) => `  ${pool.name}: ${poolText(text, pool)}`),
  ]);
}

function riskLines(lang: Lang, finding: Finding): string[] {
  const { risk, title, why, fix, page } = finding;
  const text = myClusterTexts(lang);
  return [
    '',
    `  ${text(`severity.${risk.severity}`)}: ${title}`,
    `    ${why}`,
    `    ${text('report.fix')}: ${fix}`,
    ...commandBlocks(finding)
      .flatMap(({ node, lines, condition }) => [
        ...(condition ? [`# ${condition}`] : []),
        `# ${text('report.runOn', { node })}`,
        ...lines.join('\n').split('\n'),
      ])
      .map((line) => `      ${line}`),
    `    ${text('report.guide')}: ${sitePath(lang, page)}`,
  ];
}

function rowLines(text: ClusterTexts, row: TableRow): string[] {
  const { title, detail, quorum, effects, downtime, loss, findings } = row;
  const figures = [
    ...(quorum ? [`${text('column.quorum')}: ${quorum.text}`] : []),
    `${text('column.downtime')}: ${downtime}`,
    `${text('column.loss')}: ${loss}`,
  ];
  const titles = findings.map((finding) => finding.title).join('; ');
  return [
    '',
    `  ${title}${detail ? ` (${detail})` : ''}`,
    `    ${figures.join(' | ')}`,
    ...effects.map((effect) => `    - ${effect.guests ? `${effect.guests}: ` : ''}${effect.text}`),
    ...(titles ? [`    ${text('report.rowRisk', { titles })}`] : []),
  ];
}

function* inputLines(text: ClusterTexts, cluster: Cluster, paste: Paste): Generator<string> {
  yield* section(text, text('nodes'), nodeLines(text, cluster));
  yield* section(
    text,
    text('read.read'),
    paste.read.map((range) => `${rangeText(text, range)}: ${range.format}`),
  );
  yield* section(
    text,
    text('read.ignored'),
    paste.ignored.map((range) => `${rangeText(text, range)}: ${range.text}`),
  );
  yield* section(
    text,
    text('notes.title'),
    paste.notes.map(
      ({ code, line, values }) => `${text('line', { from: line })}: ${text(`note.${code}`, values)}`,
    ),
  );
}

/**
 * Yields the lines of the report. The verdict on the cluster's current state comes first, before the simulation
 * starts.
 * @throws Error if the cluster cannot be simulated.
 */
export async function* reportLines(lang: Lang, paste: Paste, pasted: Cluster): AsyncGenerator<string> {
  const text = myClusterTexts(lang);
  const cluster = withAssumedStorage(pasted);
  const { date } = cluster.inventory;
  yield* [titleText(text, cluster), dateText(text, lang, isoDay(new Date()), date), text('disclaimer')];
  yield* ['', `${text('state.provisional')}: ${assess(text, cluster).lines[0].text}`];
  const rows = await simulateRows(text, cluster);
  const { verdict, lines, findings, notChecked } = assess(text, cluster, rows);
  const labelWidth = Math.max(...lines.map(({ label }) => label.length)) + 1;
  yield* ['', `${text('report.verdict')}: ${text(`state.${verdict}`)}`];
  yield* lines.map((line) => `  ${`${line.label}:`.padEnd(labelWidth)} ${line.text}`);
  yield `${text('never.title')}: ${neverChecked(text).join('; ')}.`;
  if (findings.length > 0)
    yield* ['', text('report.risks'), ...findings.flatMap((finding) => riskLines(lang, finding))];
  yield* section(text, text('report.notChecked'), notChecked);
  yield* section(text, text('assumed.title'), assumedSentences(text, pasted));
  const lead =
    rows.length === 0 ? text('report.nothing') : `${text('report.merged')} ${text('report.footnote')}`;
  yield* ['', text('report.title'), `  ${lead}`];
  yield* tableOf(text, cluster, rows, findings).flatMap((row) => rowLines(text, row));
  yield* inputLines(text, cluster, paste);
}
