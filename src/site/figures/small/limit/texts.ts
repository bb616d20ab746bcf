/** The labels and captions of the limit figures. */
import de from '../../../../../content/i18n/figure-limit.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/figure-limit.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { textsFor } from '../../../../i18n/texts.ts';

export const limitTexts = (lang: Lang) => textsFor(lang, { de, en });
