/** The report as plain text, with the page's own sentences. */
import { languageFolder } from '../../src/availability/notation/language.ts';
import type { Cluster } from '../../src/course/inspect/inventory.ts';
import type { Paste } from '../../src/course/inspect/parse/paste.ts';
import { RISK_LESSONS, risksOf } from '../../src/course/inspect/report/risks.ts';
import { simulateFailures } from '../../src/course/inspect/report/simulate.ts';
import { assumedSentences } from '../../src/course/inspect/sentences/assumed-text.ts';
import { poolText, rangeText, riskSummary, riskText } from '../../src/course/inspect/sentences/input-text.ts';
import { type ClusterTexts, guestLabel, guestMarks } from '../../src/course/inspect/sentences/names.ts';
import { type RowText, rowText } from '../../src/course/inspect/sentences/row-text.ts';
import { withAssumedStorage } from '../../src/course/inspect/twin/guests.ts';
import type { Lang } from '../../src/widgets/ui/frame/texts.ts';
import { inspectTexts } from './texts.ts';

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
      .map((guest) => `  ${[guestLabel(guest), ...guestMarks(text, guest)].join('  ')}`),
    ...inventory.pools
      .filter(({ node }) => node === name)
      .map((pool) => `  ${pool.name}: ${poolText(text, pool)}`),
  ]);
}

function rowLines(text: ClusterTexts, { title, detail, quorum, effects, downtime, loss }: RowText): string[] {
  const figures = [
    ...(quorum ? [`${text('column.quorum')}: ${quorum.text}`] : []),
    `${text('column.downtime')}: ${downtime}`,
    `${text('column.loss')}: ${loss}`,
  ];
  return [
    '',
    `  ${title}${detail ? ` (${detail})` : ''}`,
    `    ${figures.join(' | ')}`,
    ...effects.map((effect) => `    - ${effect.guests ? `${effect.guests}: ` : ''}${effect.text}`),
  ];
}

/** @throws Error if the cluster cannot be simulated. */
export function* reportLines(lang: Lang, paste: Paste, pasted: Cluster): Generator<string> {
  const text = inspectTexts(lang);
  const cluster = withAssumedStorage(pasted);
  const risks = risksOf(cluster).map((risk) => {
    const { title, why } = riskText(text, risk);
    return `${title}. ${why} (/${languageFolder(lang)}${RISK_LESSONS[risk.code]}/)`;
  });
  yield* [text('title', { name: cluster.inventory.name }), text('disclaimer')];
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
  yield* section(text, text('assumed.title'), assumedSentences(text, pasted));
  const summary = riskSummary(text, cluster, risks.length);
  yield* section(text, text('risks.title'), [...risks, summary]);
  yield* ['', text('report.title')];
  for (const part of simulateFailures(cluster)) {
    if (part.kind === 'error') throw new Error(text('report.error', { message: part.message }));
    if (part.kind === 'built') yield `  ${text(part.rows === 0 ? 'report.nothing' : 'report.footnote')}`;
    if (part.kind === 'row') yield* rowLines(text, rowText(text, cluster.inventory, part.row));
  }
}
