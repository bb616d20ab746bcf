/** The texts of the figures on copy-on-write and snapshots. */
import de from '#content/i18n/figure-snapshot.de.json' with { type: 'json' };
import en from '#content/i18n/figure-snapshot.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function snapshotTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
