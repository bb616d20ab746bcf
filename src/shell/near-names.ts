/** Finds the names that a mistyped one was probably meant to be. */
import type { Lang } from '#i18n/language.ts';

const SUGGESTIONS_MAX = 3;
/** The length from which a name may have one slip, and two. Shorter names are too close to too many others. */
const LENGTHS_MIN = [3, 7];

/** Counts the slips between two names: added, missing or wrong characters, and swapped neighbours. Ignores case. */
export function editDistance(typed: string, name: string): number {
  const [one, other] = [typed.toLowerCase(), name.toLowerCase()];
  const rows = [Array.from({ length: other.length + 1 }, (_, column) => column)];
  const cell = (row: number, column: number) => rows[row]?.[column] ?? Number.POSITIVE_INFINITY;
  for (let row = 1; row <= one.length; row++) {
    const current = [row];
    rows.push(current);
    for (let column = 1; column <= other.length; column++) {
      const isSwapped = one[row - 1] === other[column - 2] && one[row - 2] === other[column - 1];
      const replaced = cell(row - 1, column - 1) + Number(one[row - 1] !== other[column - 1]);
      const swapped = isSwapped ? cell(row - 2, column - 2) + 1 : replaced;
      current.push(Math.min(replaced, swapped, cell(row - 1, column) + 1, cell(row, column - 1) + 1));
    }
  }
  return cell(one.length, other.length);
}

/** Returns the acceptable names that are the fewest slips from `typed`, or none if `typed` is one of the names. */
export function nearNames(
  typed: string,
  names: readonly string[],
  isAcceptable: (name: string) => boolean = () => true,
): readonly string[] {
  if (names.includes(typed)) return [];
  const slipsMax = LENGTHS_MIN.filter((length) => typed.length >= length).length;
  const near = [...new Set(names)]
    .filter((name) => Math.abs(name.length - typed.length) <= slipsMax)
    .map((name) => ({ name, slips: editDistance(typed, name) }))
    .filter(({ name, slips }) => slips <= slipsMax && isAcceptable(name));
  const fewest = Math.min(...near.map(({ slips }) => slips));
  return near.filter(({ slips }) => slips === fewest).map(({ name }) => name);
}

/** The terminal's "Did you mean" note, or '' without names. */
export function didYouMeanNote(lang: Lang, names: readonly string[]): string {
  const shown = names.slice(0, SUGGESTIONS_MAX);
  if (shown.length === 0) return '';
  return {
    de: `Quorate: Meinten Sie „${shown.join('“ oder „')}“?\n`,
    en: `Quorate: Did you mean "${shown.join('" or "')}"?\n`,
  }[lang];
}
