import de from '#content/i18n/expand-pool-extras.de.json' with { type: 'json' };
import en from '#content/i18n/expand-pool-extras.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

/** The texts of the parts that load on demand. */
export const extraTexts = (lang: Lang) => textsFor(lang, { de, en });
