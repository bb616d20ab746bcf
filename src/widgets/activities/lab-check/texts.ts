/** The interface texts of the lab check, which grades output pasted from the learner's own machines. */
import de from '#content/i18n/lab-check.de.json' with { type: 'json' };
import en from '#content/i18n/lab-check.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type LabCheckTexts = Texts<keyof typeof en>;

export const labCheckTexts = (lang: Lang) => textsFor(lang, { de, en });

const LOOK_FOR: Readonly<Record<string, keyof typeof en>> = {
  'failover/recovered': 'lookFor.failover',
};

/** Returns instructions for manually checking a goal (`step/goal`) that the collected output cannot show. */
export function lookForText(text: LabCheckTexts, goal: string): string | undefined {
  const key = LOOK_FOR[goal];
  return key && text(key);
}
