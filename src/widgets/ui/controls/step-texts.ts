import de from '#content/i18n/explorable.de.json' with { type: 'json' };
import en from '#content/i18n/explorable.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/** Returns the localised labels of the stepper and the preset buttons. */
export const stepTexts = (lang: Lang) => textsFor(lang, { de, en });
