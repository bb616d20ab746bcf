/** The texts that the cluster picture shares with the fault panel. The landing page loads only these. */
import de from '../../../../../content/i18n/facts.de.json' with { type: 'json' };
import en from '../../../../../content/i18n/facts.en.json' with { type: 'json' };
import type { Part } from '../../../../course/models/faults/parts.ts';
import { type Lang, type Texts, textsFor } from '../../../ui/frame/texts.ts';

export const FACT_TEXTS = { de, en };
export type FactText = keyof typeof de;

export const factTexts = (lang: Lang): Texts<FactText> => textsFor(lang, FACT_TEXTS);

/** What a part is called, its host named. */
export function partName(text: Texts<FactText>, { kind, label, host = '' }: Part): string {
  return text(`part.${kind}`, { label, host });
}
