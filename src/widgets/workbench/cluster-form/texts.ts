/** The texts of the form that builds a cluster. */
import de from '#content/i18n/cluster-form.de.json' with { type: 'json' };
import en from '#content/i18n/cluster-form.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../i18n/texts.ts';

export type BeginText = keyof typeof de;

export function beginTexts(lang: Lang): Texts<BeginText> {
  return textsFor(lang, { de, en });
}
