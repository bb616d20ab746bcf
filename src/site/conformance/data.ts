/**
 * The stored result of comparing the simulator with recordings of the real programs, and its texts. The build does
 * not repeat the comparison.
 */
import stored from '#content/conformance.json' with { type: 'json' };
import de from '#content/i18n/conformance.de.json' with { type: 'json' };
import en from '#content/i18n/conformance.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { tableFor, textsFor } from '#i18n/texts.ts';
import { conformanceSchema } from './schema.ts';

export const conformance = conformanceSchema.parse(stored);

export const conformanceTexts = (lang: Lang) => textsFor(lang, { de, en });

/** Describes a known difference for readers. @throws when it has no text */
export function describeDifference(lang: Lang, id: string): string {
  const texts: Readonly<Record<string, string>> = tableFor(lang, { de, en });
  const text = texts[`difference.${id}`];
  if (text === undefined) throw new Error(`content/i18n/conformance.${lang}.json has no "difference.${id}".`);
  return text;
}

/** The release of Proxmox VE on which the guides were followed, such as `9.2`. */
export const RECORDED_RELEASE =
  conformance.families.find(({ name }) => name === 'pve')?.version.replace(/\.\d+$/, '') ?? '';
