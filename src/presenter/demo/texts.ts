import de from '#content/i18n/demo-steps.de.json' with { type: 'json' };
import en from '#content/i18n/demo-steps.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const demoStepTexts = (lang: Lang) => textsFor(lang, { de, en });
