import type { Debrief } from '#course/drill/debrief.ts';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { drillTexts } from './texts.ts';

/**
 * Formats the elapsed time, downtime and data loss of a troubleshooting drill, for the learner's debrief and the
 * trainer's results.
 */
export function costTexts(
  { elapsedMs, downtimeMs, lost }: Pick<Debrief, 'elapsedMs' | 'downtimeMs' | 'lost'>,
  lang: Lang,
): Readonly<Record<'elapsed' | 'downtime' | 'lost', string>> {
  const text = drillTexts(lang);
  const span = (ms: number): string => spanText(Math.round(ms / 1000) * 1000, lang);
  const amount = lost === 0 ? 'none' : lost;
  return {
    elapsed: span(elapsedMs),
    downtime: span(downtimeMs),
    lost: typeof amount === 'string' ? text(`lost.${amount}`) : span(amount),
  };
}
