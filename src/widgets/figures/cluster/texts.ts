/** The texts of the figures that introduce a cluster. */
import de from '#content/i18n/figure-cluster.de.json' with { type: 'json' };
import en from '#content/i18n/figure-cluster.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const configurationTexts = (lang: Lang) => textsFor(lang, { de, en });
