/** The texts of the presenter's windows. */
import de from '#content/i18n/presenter.de.json' with { type: 'json' };
import en from '#content/i18n/presenter.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export type PresenterText = keyof typeof de;

export const presenterTexts = (lang: Lang) => textsFor(lang, { de, en });
