/** Sorts a guide's recorded runs into those that reached the goal and those that a probe stopped. */
import de from '#content/i18n/applies-to.de.json' with { type: 'json' };
import en from '#content/i18n/applies-to.en.json' with { type: 'json' };
import type { Outcome } from '#course/how-to/run-variant.ts';
import type { GuideFile } from '#course/how-to/schema.ts';
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

type TextKey = keyof typeof de;

export const appliesTexts = (lang: Lang) => textsFor(lang, { de, en });

export const stopAnchor = (condition: string): string =>
  `stop-${condition.replaceAll('!', 'not-').replace(/\s+/g, '-')}`;

const GROUPS = ['done', 'downtime', 'loss', 'stopped'] as const;

export interface RunGroup {
  readonly id: (typeof GROUPS)[number];
  /** `anchor` leads to the probe that stopped the run. */
  readonly runs: readonly { readonly label: string; readonly anchor: string | undefined }[];
}

function groupOf({ stoppedBy, costs = [] }: Outcome): RunGroup['id'] {
  if (stoppedBy) return 'stopped';
  if (costs.includes('data-loss')) return 'loss';
  return costs.includes('outage') ? 'downtime' : 'done';
}

const isTextKey = (key: string): key is TextKey => key in de;

/** Leaves out empty groups and runs without a label, such as the example and most sequences of guides. */
export function groupRuns(
  outcomes: Readonly<Record<string, Outcome>>,
  texts: GuideFile['texts'],
  lang: Lang,
): readonly RunGroup[] {
  const runs = Object.entries(outcomes).flatMap(([id, outcome]) => {
    const key = `cluster.${id}`;
    const label =
      texts[lang]?.variants?.[id]?.label ?? (isTextKey(key) ? appliesTexts(lang)(key) : undefined);
    const anchor = outcome.stoppedBy && stopAnchor(outcome.stoppedBy);
    return label
      ? [{ label: label.charAt(0).toUpperCase() + label.slice(1), anchor, group: groupOf(outcome) }]
      : [];
  });
  return GROUPS.map((id) => ({ id, runs: runs.filter(({ group }) => group === id) })).filter(
    (group) => group.runs.length > 0,
  );
}
