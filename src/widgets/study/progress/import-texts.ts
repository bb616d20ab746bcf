/**
 * The texts for importing a record. They are separate from the other progress texts, which the landing page loads
 * too.
 */
import de from '#content/i18n/import.de.json' with { type: 'json' };
import en from '#content/i18n/import.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const importTexts = (lang: Lang) => textsFor(lang, { de, en });
