import de from '#content/i18n/checks.de.json' with { type: 'json' };
import en from '#content/i18n/checks.en.json' with { type: 'json' };
import type { Wording } from '#course/exercise/sentence.ts';
import type { Lang } from '#i18n/language.ts';
import { tableFor } from '#i18n/texts.ts';

/** Returns the localised sentence templates that describe an exercise's goal checks and injected faults. */
export function checkSentences(lang: Lang): Wording['sentences'] {
  return tableFor(lang, { de, en });
}
