/** The architecture chooser's labels, and the summary sentence with its recommendation. */

import { formatNumber, significant } from '#availability/notation/format-number.ts';
import de from '#content/i18n/architecture-chooser.de.json' with { type: 'json' };
import en from '#content/i18n/architecture-chooser.en.json' with { type: 'json' };
import {
  type Assessment,
  intervalFor,
  MINIMUMS,
  type Needs,
  recommend,
} from '#course/models/architecture/choose.ts';
import { type Lang, LOCALES } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const chooserTexts = (lang: Lang) => textsFor(lang, { de, en });

export const quantityText = (lang: Lang, value: number, unit: string) =>
  `${formatNumber(value, lang, significant(4))}\u00a0${unit}`;

export const minutesText = (lang: Lang, minutes: number) =>
  minutes >= 60
    ? quantityText(lang, minutes / 60, 'h')
    : quantityText(lang, Math.round(10 * minutes) / 10, 'min');

/** Lists the hardware and skills that are lacking for the architecture: `3 servers, 10 Gbit/s, Ceph skills`. */
export function missingText(lang: Lang, { architecture, obstacles }: Assessment): string {
  const text = chooserTexts(lang);
  const { servers, gigabits } = MINIMUMS[architecture];
  const items = {
    servers: text('needs.servers', { servers }),
    gigabits: quantityText(lang, gigabits, 'Gbit/s'),
    skill: text(architecture === 'ceph' ? 'needs.ceph' : 'needs.cluster'),
  };
  const missing = obstacles.flatMap((one) => (one === 'rto' || one === 'rpo' ? [] : items[one]));
  return new Intl.ListFormat(LOCALES[lang]).format(missing);
}

export function describeChoice(lang: Lang, needs: Needs, assessments: readonly Assessment[]): string {
  const text = chooserTexts(lang);
  const best = recommend(assessments);
  if (best)
    return text(`say.${best.architecture}`, {
      downtime: minutesText(lang, best.downtimeMinutes),
      loss: minutesText(lang, best.lossMinutes),
      interval: minutesText(lang, intervalFor(needs.rpoMinutes)),
    });
  const closest = assessments.find(
    ({ obstacles }) => !obstacles.includes('rto') && !obstacles.includes('rpo'),
  );
  return closest
    ? text('say.missing', { name: text(closest.architecture), missing: missingText(lang, closest) })
    : text('say.tooFast');
}
