/** Splits a question's or exercise's text at backticks, and maps each code span with `code`. */
export function mapCode<Code>(text: string, code: (piece: string) => Code): (string | Code)[] {
  return text.split(/`([^`]*)`/).map((piece, at) => (at % 2 ? code(piece) : piece));
}

/** Removes the backticks from a text, for labels that cannot contain markup, such as accessible names. */
export const plain = (text: string): string => text.replaceAll('`', '');
