/** The texts of the figures on a failover. */
import de from '#content/i18n/figure-failover.de.json' with { type: 'json' };
import en from '#content/i18n/figure-failover.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const failoverTexts = (lang: Lang) => textsFor(lang, { de, en });
