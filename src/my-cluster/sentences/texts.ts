/** The texts of "My cluster" and `quorate inspect`. */

import de from '#content/i18n/my-cluster.de.json' with { type: 'json' };
import en from '#content/i18n/my-cluster.en.json' with { type: 'json' };
import fixesDe from '#content/i18n/my-cluster-fixes.de.json' with { type: 'json' };
import fixesEn from '#content/i18n/my-cluster-fixes.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type ClusterTexts = Texts<keyof typeof en | keyof typeof fixesEn>;

const TABLES = { de: { ...de, ...fixesDe }, en: { ...en, ...fixesEn } };

export function myClusterTexts(lang: Lang): ClusterTexts {
  return textsFor(lang, TABLES);
}
