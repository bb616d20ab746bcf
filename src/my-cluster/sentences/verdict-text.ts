/** Summarises the cluster report's verdict in one sentence. */
import type { Gap } from '../report/gaps.ts';
import { verdictOf } from '../report/verdict.ts';
import type { Risk } from '../risks/risks.ts';
import { nameList } from './names.ts';
import type { ClusterTexts } from './texts.ts';

interface TitledRisk {
  readonly title: string;
  readonly risk: Pick<Risk, 'code' | 'severity'>;
}

interface Result {
  /** The risks, most severe first. */
  readonly findings: readonly TitledRisk[];
  readonly gaps: readonly Gap[];
  /** All failures have been simulated. */
  readonly isFinished: boolean;
}

/** Risks of severity `note` that still cause an outage until the repair. The verdict describes them explicitly. */
const OUTAGE_NOTES = ['clientNetwork', 'storageNetwork'] as const;
const NOTE_TITLES_MAX = 3;

function reservationsText(text: ClusterTexts, notes: readonly TitledRisk[]): string {
  const outages = OUTAGE_NOTES.filter((code) => notes.some(({ risk }) => risk.code === code));
  const others = notes
    .filter(({ risk }) => !outages.some((code) => code === risk.code))
    .map(({ title }) => text('trial.quoted', { title }));
  const clauses = outages.map((code) => text(`verdict.but.${code}`));
  if (others.length > 0)
    clauses.push(text('verdict.but.notes', { titles: nameList(text, others, NOTE_TITLES_MAX) }));
  const last = clauses.pop();
  return [clauses.join(', '), last].filter(Boolean).join(`,${text('verdict.and')}`);
}

function foundText(text: ClusterTexts, findings: readonly TitledRisk[]): string {
  const serious = findings.filter(({ risk }) => risk.severity !== 'note');
  const counts = (['critical', 'warning'] as const).flatMap((severity) => {
    const count = serious.filter(({ risk }) => risk.severity === severity).length;
    return count === 0 ? [] : [text.plural(`verdict.${severity}`, count)];
  });
  return text(serious.length === 1 ? 'verdict.only' : 'verdict.worst', {
    counts: counts.join(text('verdict.and')),
    title: serious[0]?.title ?? '',
  });
}

function sentenceOf(text: ClusterTexts, { findings, gaps, isFinished }: Result): string {
  const risks = findings.map(({ risk }) => risk);
  const verdict = verdictOf(risks, gaps);
  if (verdict === 'risks') {
    const values = { found: foundText(text, findings) };
    if (!isFinished) return text('verdict.risksSoFar', values);
    return text(gaps.length > 0 ? 'verdict.risksAndGaps' : 'verdict.risks', values);
  }
  if (!isFinished) return text('verdict.pending');
  if (verdict === 'incomplete' || findings.length === 0) return text(`verdict.${verdict}`);
  return text('verdict.okWithNotes', { reservations: reservationsText(text, findings) });
}

export function verdictText(text: ClusterTexts, result: Result): string {
  const gaps = result.gaps.filter(({ kind }) => kind !== 'whatIf');
  const sentence = sentenceOf(text, { ...result, gaps });
  return gaps.length < result.gaps.length ? text('verdict.whatIf', { sentence }) : sentence;
}
