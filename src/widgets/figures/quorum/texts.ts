/** The texts of the figures on votes and quorum. */
import de from '#content/i18n/figure-quorum.de.json' with { type: 'json' };
import en from '#content/i18n/figure-quorum.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const quorumTexts = (lang: Lang) => textsFor(lang, { de, en });
