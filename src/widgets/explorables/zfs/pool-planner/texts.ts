import de from '../../../../../content/i18n/from-a-to-b.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/from-a-to-b.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../../i18n/texts.ts';

type PlannerText = keyof typeof de;

export function plannerTexts(lang: Lang): Texts<PlannerText> {
  return textsFor(lang, { de, en });
}
