/** Interface texts of the widgets: one JSON file per area and language in `content/i18n`. */
import { FALLBACK_LANGUAGE, type Lang, type Translated } from './language.ts';

export type { Lang };

export type TextValues = Readonly<Record<string, string | number>>;

/** Returns the text for a key in the chosen language, with its `{name}` placeholders filled in. */
export type Texts<Key extends string> = (key: Key, values?: TextValues) => string;

type Table<Key extends string> = Readonly<Record<Key, string>>;

/** The fallback language has every key. Other languages may lack keys or the whole file. */
type Area<Key extends string> = Readonly<Record<typeof FALLBACK_LANGUAGE, Table<Key>>> &
  Partial<Translated<Partial<Table<NoInfer<Key>>>>>;

/** Fills `{name}` placeholders. One without a value is left as it is, so that the mistake is visible. */
export function fillPlaceholders(text: string, values?: TextValues): string {
  if (!values) return text;
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => String(values[name] ?? placeholder));
}

/** All texts of one area in one language. */
export function tableFor<Key extends string>(lang: Lang, area: Area<Key>): Table<Key> {
  return { ...area[FALLBACK_LANGUAGE], ...area[lang] };
}

/**
 * Creates the text lookup for one area and language. In the browser, `lang` must be the page's language, because the
 * build omits the others.
 */
export function textsFor<Key extends string>(lang: Lang, area: Area<Key>): Texts<Key> {
  return (key, values) => fillPlaceholders(area[lang]?.[key] ?? area[FALLBACK_LANGUAGE][key], values);
}
