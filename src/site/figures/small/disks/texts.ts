/** The labels that all storage figures share. */
import de from '../../../../../content/i18n/figure-disks.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/figure-disks.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { textsFor } from '../../../../i18n/texts.ts';

export const diskTexts = (lang: Lang) => textsFor(lang, { de, en });

export const listOf = (lang: Lang, names: readonly string[]): string =>
  new Intl.ListFormat(lang === 'en' ? 'en-GB' : lang).format(names);
