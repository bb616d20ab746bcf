/** Joins words into a list such as "a, b and c". */
import { type Lang, LOCALES } from './language.ts';

type ListType = 'conjunction' | 'disjunction';

/**
 * What `Intl.ListFormat` puts before the last item, in languages where that never varies. A page's first `Intl` object
 * is slow to create, so these languages go without it.
 */
const LAST_SEPARATORS: Partial<Record<Lang, Readonly<Record<ListType, string>>>> = {
  de: { conjunction: ' und ', disjunction: ' oder ' },
  en: { conjunction: ' and ', disjunction: ' or ' },
};

export function formatList(parts: readonly string[], lang: Lang, type: ListType = 'conjunction'): string {
  if (parts.length < 2) return parts.join('');
  const separator = LAST_SEPARATORS[lang]?.[type];
  if (separator === undefined) return new Intl.ListFormat(LOCALES[lang], { type }).format(parts);
  return parts.slice(0, -1).join(', ') + separator + parts.at(-1);
}
