/** The texts of the figures on replication and data loss. */
import de from '#content/i18n/figure-replication.de.json' with { type: 'json' };
import en from '#content/i18n/figure-replication.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function replicationTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
