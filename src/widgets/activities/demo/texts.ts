/** The demo player's texts. */
import de from '#content/i18n/demo.de.json' with { type: 'json' };
import en from '#content/i18n/demo.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export type DemoText = keyof typeof de;

export const demoTexts = (lang: Lang) => textsFor(lang, { de, en });
