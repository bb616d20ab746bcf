/** The migration of the shop that the figures show, and the notation of its sizes and times. */
import { formatNumber, significant } from '../../../../availability/notation/format-number.ts';
import { gibPerSecond, type PreCopySpec } from '../../../../course/models/cluster/precopy.ts';
import { type Lang, noBreakSpace } from '../../../../i18n/language.ts';

export const FAST_GIGABITS = 10;

export function shopOver(gigabitsPerS: number): PreCopySpec {
  return { ramGiB: 16, bandwidthGiBPerS: gibPerSecond(gigabitsPerS), dirtyGiBPerS: 0.2 };
}

export function amountText(value: number, unit: string, lang: Lang): string {
  return `${formatNumber(value, lang, significant(2))}${noBreakSpace}${unit}`;
}

export function sizeText(gib: number, lang: Lang): string {
  return gib < 0.1 ? amountText(gib * 1024, 'MiB', lang) : amountText(gib, 'GiB', lang);
}

export function timeText(seconds: number, lang: Lang): string {
  return seconds < 0.1 ? amountText(seconds * 1000, 'ms', lang) : amountText(seconds, 's', lang);
}
