import de from '#content/i18n/expand-pool-extras.de.json' with { type: 'json' };
import en from '#content/i18n/expand-pool-extras.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

/** Returns the translated texts for the lazily loaded parts of "Expand a ZFS pool". */
export const extraTexts = (lang: Lang) => textsFor(lang, { de, en });
