import type { Fields } from '../../widgets/ui/frame/fragment.ts';

/** Reads one of `words` from a link, as the example widget of 0.2.0 does. Returns null for any other value. */
export function wordIn<Word extends string>(
  fields: Fields,
  name: string,
  initial: Word,
  words: readonly Word[],
): Word | null {
  const text = fields[name];
  return text === undefined ? initial : (words.find((word) => word === text) ?? null);
}
