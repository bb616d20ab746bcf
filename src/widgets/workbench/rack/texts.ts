/** The texts of the fault panel. */
import de from '../../../../content/i18n/faults.de.json' with { type: 'json' };
import en from '../../../../content/i18n/faults.en.json' with { type: 'json' };
import type { DrawnCopy, Harm } from '../../../course/models/faults/parts.ts';
import { type Lang, type Texts, textsFor } from '../../ui/frame/texts.ts';
import { FACT_TEXTS, type FactText } from '../picture/model/fact-texts.ts';

export type FaultsText = keyof typeof de | FactText;

const TEXTS = { de: { ...de, ...FACT_TEXTS.de }, en: { ...en, ...FACT_TEXTS.en } };

export function faultsTexts(lang: Lang): Texts<FaultsText> {
  return textsFor(lang, TEXTS);
}

export function harmName(text: Texts<FaultsText>, { kind, name }: Harm): string {
  return text(`harm.${kind}`, { name });
}

/** How old a copy is, in a few words. `span` says a time. */
export function copyState(
  text: Texts<FaultsText>,
  { ageMs, state }: DrawnCopy,
  span: (ms: number) => string,
): string {
  if (state === 'left') return text('copyLeft');
  return ageMs === undefined ? text('copyNone') : text('copyAge', { age: span(ageMs) });
}

/** Whether it is done, in a word. */
export function harmState(text: Texts<FaultsText>, { kind, isDone }: Harm): string {
  return text(`harm.${kind}.${isDone ? 'done' : 'whole'}`);
}
