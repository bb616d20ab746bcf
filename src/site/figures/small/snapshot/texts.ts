/** The labels and captions of the snapshot figures. */
import de from '../../../../../content/i18n/figure-snapshot.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/figure-snapshot.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { textsFor } from '../../../../i18n/texts.ts';

export const snapshotTexts = (lang: Lang) => textsFor(lang, { de, en });
