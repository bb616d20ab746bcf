/** Interface texts: one JSON file per area and language in `content/i18n`. */
import { FALLBACK_LANGUAGE, type Lang, type Translated } from './language.ts';
import { fillPlaceholders, type TextValues } from './placeholders.ts';
import { pluralCategory } from './plural.ts';

type Stem<Key, Form extends string> = Key extends `${infer Name}.${Form}` ? Name : never;

/** Returns the text for a key in the chosen language, with its `{name}` placeholders filled in. */
export type TextLookup<Key extends string> = (key: Key, values?: TextValues) => string;

export interface Texts<Key extends string> extends TextLookup<Key> {
  /** Returns `<key>.one` or `<key>.other`. `count` also fills `{count}`, unless `values` has a formatted one. */
  readonly plural: (key: Stem<Key, 'one'> & Stem<Key, 'other'>, count: number, values?: TextValues) => string;
}

type Table<Key extends string> = Readonly<Record<Key, string>>;

/**
 * The text tables of one area of the interface, by language. The fallback language has every key; others may lack
 * keys or the whole file.
 */
type Area<Key extends string> = Readonly<Record<typeof FALLBACK_LANGUAGE, Table<Key>>> &
  Partial<Translated<Partial<Table<NoInfer<Key>>>>>;

/** All texts of one area in one language. */
export function tableFor<Key extends string>(lang: Lang, area: Area<Key>): Table<Key> {
  return { ...area[FALLBACK_LANGUAGE], ...area[lang] };
}

/**
 * Creates the text lookup for one area and language. In the browser, `lang` must be the page's language, because the
 * build omits the others.
 */
export function textsFor<Key extends string>(lang: Lang, area: Area<Key>): Texts<Key> {
  const text: TextLookup<Key> = (key, values) =>
    fillPlaceholders(area[lang]?.[key] ?? area[FALLBACK_LANGUAGE][key], values);
  const plural = (key: string, count: number, values?: TextValues): string => {
    const formIn = (language: Lang): string | undefined => {
      const table: Partial<Table<string>> | undefined = area[language];
      return table?.[`${key}.${pluralCategory(language, count)}`] ?? table?.[`${key}.other`];
    };
    return fillPlaceholders(formIn(lang) ?? formIn(FALLBACK_LANGUAGE) ?? key, { count, ...values });
  };
  return Object.assign(text, { plural });
}
