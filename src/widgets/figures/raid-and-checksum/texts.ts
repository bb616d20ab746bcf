/** The texts of the figures on RAID and checksums. */
import de from '#content/i18n/figure-raid-and-checksum.de.json' with { type: 'json' };
import en from '#content/i18n/figure-raid-and-checksum.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const mirrorTexts = (lang: Lang) => textsFor(lang, { de, en });
