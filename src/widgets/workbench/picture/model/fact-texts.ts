/** Sentences about the state of a cluster, and the names of its parts. */
import de from '#content/i18n/facts.de.json' with { type: 'json' };
import en from '#content/i18n/facts.en.json' with { type: 'json' };
import type { Part } from '#course/models/faults/parts.ts';
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

type FactText = keyof typeof de;

export const factTexts = (lang: Lang): Texts<FactText> => textsFor(lang, { de, en });

/** A part's display name, including its host. */
export function partName(text: Texts<FactText>, { kind, label, host = '' }: Part): string {
  return text(`part.${kind}`, { label, host });
}
