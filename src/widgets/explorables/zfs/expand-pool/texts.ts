import de from '#content/i18n/expand-pool.de.json' with { type: 'json' };
import en from '#content/i18n/expand-pool.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

/** Returns the translated texts of the tool "Expand a ZFS pool". */
export const toolTexts = (lang: Lang) => textsFor(lang, { de, en });
