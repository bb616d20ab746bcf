import de from '#content/i18n/offline.de.json' with { type: 'json' };
import en from '#content/i18n/offline.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const offlineTexts = (lang: Lang) => textsFor(lang, { de, en });

export function megabytes(lang: Lang, bytes: number): string {
  const digits = { minimumFractionDigits: 1, maximumFractionDigits: 1 };
  return `${(bytes / 1e6).toLocaleString(lang, digits)}\u00a0MB`;
}
