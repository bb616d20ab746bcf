/** The labels and captions of the checksum figures. */
import de from '../../../../../content/i18n/figure-checksum.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/figure-checksum.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { textsFor } from '../../../../i18n/texts.ts';

export const checksumTexts = (lang: Lang) => textsFor(lang, { de, en });
