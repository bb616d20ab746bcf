/** Field splitting and quote removal, the steps that turn expanded words into arguments. */
import { COST, chargeWork, checkTextLength, checkWordCount } from '../limits.ts';

export interface Piece {
  readonly text: string;
  /** Whether the text was quoted, which exempts it from field splitting and globbing. */
  readonly isQuoted: boolean;
}

export type Field = readonly Piece[];

/** Assembles pieces into fields. Unquoted text from expansions is split at the separators. */
export class FieldBuilder {
  readonly #fields: Field[] = [];
  #current: Piece[] | undefined;
  #length = 0;
  readonly #separators: string;

  constructor(separators: string) {
    this.#separators = separators;
  }

  /** Appends literal or quoted text to the current field without splitting it. */
  add(piece: Piece): void {
    this.#length += piece.text.length;
    checkTextLength(this.#length);
    chargeWork(piece.text.length * COST.pipedCharacter);
    this.#current ??= [];
    this.#current.push(piece);
  }

  /** Adds the result of an unquoted expansion and splits it. */
  addSplit(text: string): void {
    const isBlank = (char: string) => ' \t\n'.includes(char) && this.#separators.includes(char);
    chargeWork(text.length * COST.scannedCharacter);
    let run = '';
    const flush = () => {
      if (run !== '') this.add({ text: run, isQuoted: false });
      run = '';
    };
    for (let index = 0; index < text.length; index++) {
      const char = text.charAt(index);
      if (isBlank(char)) {
        flush();
        this.endField();
      } else if (this.#separators.includes(char)) {
        if (run === '' && !this.#current) this.add({ text: '', isQuoted: true });
        flush();
        this.endField();
        while (index + 1 < text.length && isBlank(text.charAt(index + 1))) index++;
      } else {
        run += char;
      }
    }
    flush();
  }

  endField(): void {
    if (this.#current) this.#fields.push(this.#current);
    checkWordCount(this.#fields.length);
    this.#current = undefined;
  }

  /** Returns the fields, without empty unquoted ones. */
  finish(): Field[] {
    this.endField();
    return this.#fields.filter((field) => field.some((piece) => piece.isQuoted || piece.text !== ''));
  }
}

export function textOf(field: Field): string {
  return field.map((piece) => piece.text).join('');
}

const PATTERN_CHARACTERS = /[\\*?[\](){}!+@|]/g;

/** Converts a field to a glob with its quoted text escaped. Braces are already expanded. */
export function patternOf(field: Field): string {
  return field
    .map((piece) =>
      piece.text.replace(piece.isQuoted ? PATTERN_CHARACTERS : /[\\(){}+@|]/g, (char) => `\\${char}`),
    )
    .join('');
}

export function hasPattern(field: Field): boolean {
  return field.some((piece) => !piece.isQuoted && /[*?[]/.test(piece.text));
}
