/** The first line of the verdict, which says what the report found. */
import type { Gap } from '../report/gaps.ts';
import { verdictOf } from '../report/verdict.ts';
import type { Risk } from '../risks/risks.ts';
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

function notesText(text: ClusterTexts, notes: readonly TitledRisk[]): string {
  const outage = OUTAGE_NOTES.find((code) => notes.some(({ risk }) => risk.code === code));
  return outage ? text(`verdict.but.${outage}`) : text.plural('verdict.notes', notes.length);
}

function risksText(text: ClusterTexts, findings: readonly TitledRisk[]): string {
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

/** Why part of the text was not read, so that it may hold further risks. */
function unreadCause(gaps: readonly Gap[]) {
  return (['wrapped', 'unclear', 'cutOff'] as const).find((kind) =>
    gaps.some((gap) => gap.kind === 'flaw' && gap.flaw.kind === kind),
  );
}

function sentenceOf(text: ClusterTexts, { findings, gaps, isFinished }: Result): string {
  const risks = findings.map(({ risk }) => risk);
  const verdict = verdictOf(risks, gaps);
  const unread = unreadCause(gaps);
  const cause = unread ? text(`verdict.cause.${unread}`) : '';
  if (verdict === 'risks') {
    const values = { found: risksText(text, findings), cause };
    if (!isFinished) return text('verdict.risksSoFar', values);
    if (unread) return text('verdict.risksAndUnread', values);
    return gaps.length > 0 ? text('verdict.risksAndGaps', values) : values.found;
  }
  if (unread) return text('verdict.unread', { cause });
  if (!isFinished) return text('verdict.pending');
  if (verdict === 'incomplete' || findings.length === 0) return text(`verdict.${verdict}`);
  return notesText(text, findings);
}

export function foundText(text: ClusterTexts, result: Result): string {
  const gaps = result.gaps.filter(({ kind }) => kind !== 'whatIf');
  const sentence = sentenceOf(text, { ...result, gaps });
  return gaps.length < result.gaps.length ? text('verdict.whatIf', { sentence }) : sentence;
}
