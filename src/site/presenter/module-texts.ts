/** The texts of generated slides: the modules' titles, goals and summaries, and the webinar's sections and classes. */
import de from '#content/i18n/module-slides.de.json' with { type: 'json' };
import en from '#content/i18n/module-slides.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const moduleSlideTexts = (lang: Lang) => textsFor(lang, { de, en });
