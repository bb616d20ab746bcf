/** The texts of the figures on the parts of a dual-node cluster. */
import de from '#content/i18n/figure-dual-node.de.json' with { type: 'json' };
import en from '#content/i18n/figure-dual-node.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const dualNodeTexts = (lang: Lang) => textsFor(lang, { de, en });
