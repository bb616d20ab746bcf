import de from '../../../content/i18n/landing.de.json' with { type: 'json' };
import en from '../../../content/i18n/landing.en.json' with { type: 'json' };
import type { Lang } from '../../i18n/language.ts';
import { type Texts, textsFor } from '../../i18n/texts.ts';

type LandingText = keyof typeof de;

export const landingTexts = (lang: Lang): Texts<LandingText> => textsFor(lang, { de, en });
