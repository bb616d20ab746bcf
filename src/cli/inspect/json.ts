/**
 * Formats the failure report of `quorate inspect` as JSON. Failures with the same effect are not merged, and each
 * lists every running guest.
 */

import type { Lang } from '#i18n/language.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Guest } from '#my-cluster/inventory.ts';
import { runningGuests } from '#my-cluster/report/running.ts';
import type { Outcome, Row } from '#my-cluster/report/types.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import { neverChecked } from '#my-cluster/sentences/never-checked.ts';
import { assess, isoDay } from '#my-cluster/sentences/report-text.ts';
import { rowText } from '#my-cluster/sentences/row-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { withAssumedStorage } from '#my-cluster/simulated-copy/guests.ts';
import { simulateRows } from './simulate.ts';
import { sitePath } from './site-path.ts';

const OUTCOMES = { paused: 'runs', back: 'restarts', down: 'down', unknown: 'unknown' } as const;

function guestEntry(id: number, outcome: Outcome | undefined) {
  if (!outcome) return { id, outcome: 'runs' };
  if (outcome.kind === 'paused') return { id, outcome: OUTCOMES.paused, pauseS: outcome.downtimeS };
  const { kind, ...details } = outcome;
  return { id, outcome: OUTCOMES[kind], ...details };
}

function guestEntries(running: readonly Guest[], { guests }: Row) {
  const outcomes = new Map(guests.map(({ id, outcome }) => [id, outcome]));
  const ids = new Set([...running.map(({ id }) => id), ...outcomes.keys()]);
  return [...ids].map((id) => guestEntry(id, outcomes.get(id)));
}

/** Escapes the control characters that `JSON.stringify` leaves, because a terminal would obey them. */
function json(value: unknown): string {
  return JSON.stringify(value).replace(
    /\p{Cc}/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Yields a JSON array property with one line per entry, so that a large list is never built as one string. */
function* listLines<T>(key: string, items: readonly T[], entryOf: (item: T) => unknown, end = ',') {
  yield `  "${key}": [`;
  for (const [at, item] of items.entries())
    yield `    ${json(entryOf(item))}${at < items.length - 1 ? ',' : ''}`;
  yield `  ]${end}`;
}

/**
 * Simulates the cluster's failures and yields the lines of the JSON report.
 * @throws Error if the cluster cannot be simulated; nothing has been yielded then.
 */
export async function* jsonLines(lang: Lang, pasted: Cluster): AsyncGenerator<string> {
  const text = myClusterTexts(lang);
  const cluster = withAssumedStorage(pasted);
  const { inventory } = cluster;
  const rows = await simulateRows(text, cluster);
  const { verdict, summary, findings, notChecked } = assess(text, cluster, rows);
  const running = runningGuests(inventory);
  const head = {
    cluster: inventory.name,
    date: isoDay(new Date()),
    dataDate: inventory.date ?? null,
    verdict,
    summary,
  };
  yield '{';
  for (const [key, value] of Object.entries(head)) yield `  "${key}": ${json(value)},`;
  yield* listLines('risks', findings, ({ risk, title, why, fix, commands, page }) => ({
    id: risk.id,
    code: risk.code,
    severity: risk.severity,
    text: `${title}. ${why}`,
    fix,
    commands,
    link: sitePath(lang, page),
    failures: risk.rows,
  }));
  yield* listLines('notChecked', notChecked, (sentence) => ({ text: sentence }));
  yield* listLines('neverChecked', neverChecked(text), (label) => ({ text: label }));
  yield* listLines('assumptions', assumedSentences(text, pasted), (sentence) => ({ text: sentence }));
  const failureEntry = (row: Row) => {
    const { title, detail, effects, downtime, loss } = rowText(text, inventory, row);
    return {
      ...row.failure,
      quorum: row.impact.quorum,
      splitBrain: row.impact.isSplitBrain,
      fenced: row.impact.fenced,
      unseen: row.unseen,
      details: {
        title: detail ? `${title} (${detail})` : title,
        effects: effects.map((effect) => (effect.guests ? `${effect.guests}: ${effect.text}` : effect.text)),
        downtime,
        loss,
      },
      guests: guestEntries(running, row),
    };
  };
  yield* listLines('failures', rows, failureEntry, '');
  yield '}';
}
