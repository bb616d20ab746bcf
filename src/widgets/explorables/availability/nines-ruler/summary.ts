/** The nines ruler's live summary sentence. */
import { formatHours } from '#availability/notation/duration.ts';
import { formatNumber, significant, upToDecimals } from '#availability/notation/format-number.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import { type Lang, sharedTexts } from '../../../authoring.ts';
import type { RulerSettings, RulerView } from './model.ts';
import { rulerTexts } from './texts.ts';

export function summaryText(lang: Lang, { period }: RulerSettings, view: RulerView): string {
  const text = rulerTexts(lang);
  const minutes = view.downtimeHours * 60;
  return text('happened', {
    availability: formatAvailability(view.unavailability, lang),
    period: sharedTexts(lang)(`period.${period}`),
    downtime: formatHours(view.downtimeHours, lang),
    minutes: formatNumber(minutes, lang, minutes < 100 ? significant(3) : upToDecimals(0)),
    all: formatNumber(view.periodMinutes, lang, upToDecimals(0)),
  });
}

/** The slider's value for screen readers. */
export function valueText(lang: Lang, { period }: RulerSettings, view: RulerView): string {
  return rulerTexts(lang)('rulerValue', {
    availability: formatAvailability(view.unavailability, lang),
    downtime: formatHours(view.downtimeHours, lang),
    period: sharedTexts(lang)(`period.${period}`),
  });
}
