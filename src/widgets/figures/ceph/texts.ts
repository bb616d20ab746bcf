/** The texts of the figures that introduce Ceph. */
import de from '#content/i18n/figure-ceph.de.json' with { type: 'json' };
import en from '#content/i18n/figure-ceph.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function cephTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
