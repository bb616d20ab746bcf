/** The texts that describe what happens in a session, in transcripts and in the list of actions. */
import de from '#content/i18n/session.de.json' with { type: 'json' };
import en from '#content/i18n/session.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, tableFor, textsFor } from '#i18n/texts.ts';

export function sessionTexts(lang: Lang): Texts<keyof typeof en> {
  return textsFor(lang, { de, en });
}

/** Describes a scenario, or returns its name if it has no description. */
export function scenarioText(lang: Lang, name: string): string {
  const table: Readonly<Record<string, string>> = tableFor(lang, { de, en });
  return table[`start.${name}`] ?? name;
}
