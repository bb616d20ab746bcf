/** Parses a `sed` script into commands. */

import { NotSimulated } from '../../../not-simulated.ts';
import { compileRegex } from '../../../regex/compile.ts';
import type { Dialect, Regex } from '../../../regex/types.ts';
import { GnuError } from '../gnu.ts';

/**
 * A sed address, which selects lines: a line number, the last line (`$`), a regular expression, a step (`first~step`)
 * or a count (`+N`).
 */
export type Address =
  | { readonly kind: 'line'; readonly number: number }
  | { readonly kind: 'last' }
  /** A regular expression address. An undefined pattern means the most recently used one. */
  | { readonly kind: 'match'; readonly pattern: Regex | undefined }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  | { readonly kind: 'count'; readonly lines: number };

export interface SedCommand {
  readonly from?: Address;
  readonly to?: Address;
  readonly isNegated: boolean;
  readonly name: string;
  /** The text of `a`, `i` and `c`, or the name of a label or file. */
  readonly text: string;
  /** The pattern of `s`. Undefined means the most recently used one. */
  readonly pattern?: Regex | undefined;
  /** The replacement of `s`. */
  readonly replacement?: string;
  readonly flags?: string;
  /** The character mapping of `y`. */
  readonly mapping?: Readonly<Record<string, string>>;
  /** For `{`: the number of following commands that belong to the group. */
  readonly length?: number;
}

const ESCAPES: Readonly<Record<string, string>> = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };
const RADIXES: Readonly<Record<string, number>> = { d: 10, o: 8, x: 16 };

/** Replaces `\t`, `\x41` and the like by their characters, and leaves other escapes. */
function decodeEscapes(text: string, isPattern: boolean): string {
  return text.replace(/\\(d\d{1,3}|o[0-7]{1,3}|x[\da-fA-F]{1,2}|[\s\S])/g, (whole, code: string) => {
    if (code.length === 1) return ESCAPES[code] ?? whole;
    const char = String.fromCharCode(Number.parseInt(code.slice(1), RADIXES[code.charAt(0)]));
    return char === '\\' || (char === '&' && !isPattern) ? `\\${char}` : char;
  });
}

function plainText(text: string): string {
  return decodeEscapes(text, false).replace(/\\([\s\S])/g, '$1');
}

const BRACKETS = /(?:\[\^?\]?(?:\[:\w+:\]|[^\]\n])*?\])*/y;

class ScriptReader {
  readonly #text: string;
  readonly #dialect: Dialect;
  #at = 0;

  constructor(text: string, dialect: Dialect) {
    this.#text = text;
    this.#dialect = dialect;
  }

  /** Parses commands up to the end of the script, or up to the `}` of a group. */
  read(isGroup: boolean): SedCommand[] {
    const commands: SedCommand[] = [];
    for (;;) {
      this.#skip(/[\s;]*/y);
      const char = this.#text.charAt(this.#at);
      if (char === '') {
        if (isGroup) this.#fail("unmatched `{'");
        return commands;
      }
      if (char === '}') {
        if (!isGroup) this.#fail("unexpected `}'");
        this.#at++;
        return commands;
      }
      if (char === '#') this.#skip(/[^\n]*/y);
      else commands.push(...this.#command());
    }
  }

  #fail(reason: string): never {
    throw new GnuError(`-e expression #1, char ${this.#at}: ${reason}`);
  }

  #skip(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0] ?? '';
    this.#at += found.length;
    return found;
  }

  #delimited(delimiter: string, part: 'address' | 'pattern' | 'text'): string {
    const isAddress = part === 'address';
    let text = '';
    for (;;) {
      // A bracket expression may contain the delimiter.
      if (part !== 'text' && delimiter !== '[') text += this.#skip(BRACKETS);
      const char = this.#text.charAt(this.#at++);
      if (char === '') this.#fail(isAddress ? 'unterminated address regex' : "unterminated `s' command");
      if (char === delimiter) return text;
      const next = char === '\\' ? this.#text.charAt(this.#at++) : '';
      const isBare = next === delimiter && !(isAddress && /[.*[\]^$+?(){}|]/.test(next));
      text += isBare ? next : char + next;
    }
  }

  #pattern(text: string, flags: string): Regex | undefined {
    if (/[mM]/.test(flags)) throw new NotSimulated('flag M');
    if (text === '') return undefined;
    const pattern = compileRegex(decodeEscapes(text, true), this.#dialect, {
      ignoreCase: /[iI]/.test(flags),
    });
    if (typeof pattern === 'string') this.#fail(pattern);
    return pattern;
  }

  #address(): Address | undefined {
    const digits = this.#skip(/\d+/y);
    const step = digits === '' ? '' : this.#skip(/~\d+/y).slice(1);
    if (Number(step) > 0) return { kind: 'step', first: Number(digits), step: Number(step) };
    if (digits !== '') return { kind: 'line', number: Number(digits) };
    const char = this.#text.charAt(this.#at);
    if (char === '$') {
      this.#at++;
      return { kind: 'last' };
    }
    if (char !== '/' && char !== '\\') return undefined;
    this.#at += char === '/' ? 1 : 2;
    const delimiter = this.#text.charAt(this.#at - 1);
    const text = this.#delimited(delimiter, 'address');
    const flags = this.#skip(/[IM]*/y);
    return { kind: 'match', pattern: this.#pattern(text, flags) };
  }

  #addresses(): Pick<SedCommand, 'from' | 'to' | 'isNegated'> {
    const from = this.#address();
    this.#skip(/\s*/y);
    let to: Address | undefined;
    if (from && this.#text.charAt(this.#at) === ',') {
      this.#at++;
      this.#skip(/\s*/y);
      if (this.#text.charAt(this.#at) === '~') throw new NotSimulated('address ,~N');
      const count = this.#skip(/\+\d+/y);
      to = count === '' ? this.#address() : { kind: 'count', lines: Number(count.slice(1)) };
      if (!to) this.#fail("unexpected `,'");
    }
    this.#skip(/\s*/y);
    const isNegated = this.#skip(/!\s*/y) !== '';
    return { ...(from ? { from } : {}), ...(to ? { to } : {}), isNegated };
  }

  /** Parses one command. For `{`, the result also contains the commands of the group. */
  #command(): SedCommand[] {
    const command = this.#single();
    const body = command.name === '{' ? this.read(true) : [];
    return [{ ...command, length: body.length }, ...body];
  }

  #single(): SedCommand {
    const addresses = this.#addresses();
    const name = this.#text.charAt(this.#at++);
    const plain = { ...addresses, name, text: '' };
    if (addresses.from?.kind === 'line' && addresses.from.number === 0 && addresses.to?.kind !== 'match')
      this.#fail('invalid usage of line address 0');
    if (/[eFRvwWz]/.test(name)) throw new NotSimulated(`command ${name}`);
    if (name === '{') return plain;
    if (name === 's') return { ...plain, ...this.#substitution() };
    if (name === 'y') return { ...plain, mapping: this.#mapping() };
    if ('aic'.includes(name) && name !== '') return { ...plain, text: this.#insertedText() };
    if (':btTr'.includes(name) && name !== '') {
      this.#skip(/[ \t]*/y);
      return { ...plain, text: this.#skip(name === 'r' ? /[^\n]*/y : /[^;\s}]*/y) };
    }
    if (name === 'q' || name === 'Q') return { ...plain, text: this.#skip(/\s*\d*/y).trim() };
    if (name === '' || !'dDgGhHlnNpPx='.includes(name)) {
      this.#fail(name === '' ? 'missing command' : `unknown command: \`${name}'`);
    }
    this.#skip(/[ \t]*/y);
    if (!/^[;\n}#]?$/.test(this.#text.charAt(this.#at))) this.#fail('extra characters after command');
    return plain;
  }

  #substitution(): Pick<SedCommand, 'pattern' | 'replacement' | 'flags'> {
    const delimiter = this.#text.charAt(this.#at++);
    if (delimiter === '' || delimiter === '\n' || delimiter === '\\') this.#fail("unterminated `s' command");
    const text = this.#delimited(delimiter, 'pattern');
    const replacement = this.#delimited(delimiter, 'text');
    const flags = this.#skip(/[gpiImM0-9 \t]*/y);
    if (/[ew]/.test(this.#text.charAt(this.#at)))
      throw new NotSimulated(`flag ${this.#text.charAt(this.#at)}`);
    if (!/^[\s;}#]?$/.test(this.#text.charAt(this.#at))) this.#fail("unknown option to `s'");
    const groups = (text.match(/\\?[\s\S]/g) ?? []).filter(
      (token) => token === (this.#dialect === 'basic' ? '\\(' : '('),
    );
    const reference = replacement.match(/\\[\s\S]/g)?.find((token) => Number(token.slice(1)) > groups.length);
    if (reference && text !== '') this.#fail(`invalid reference ${reference} on \`s' command's RHS`);
    return { pattern: this.#pattern(text, flags), replacement: decodeEscapes(replacement, false), flags };
  }

  #mapping(): Record<string, string> {
    const delimiter = this.#text.charAt(this.#at++);
    const from = [...plainText(this.#delimited(delimiter, 'text'))];
    const to = [...plainText(this.#delimited(delimiter, 'text'))];
    if (from.length !== to.length) this.#fail("strings for `y' command are different lengths");
    return Object.fromEntries(from.map((char, index) => [char, to[index] ?? char]));
  }

  #insertedText(): string {
    this.#skip(/[ \t]*(?:\\\n?)?/y);
    const text = this.#skip(/(?:\\[\s\S]|[^\n\\])*/y);
    if (text === '') this.#fail("expected \\ after `a', `c' or `i'");
    return plainText(text);
  }
}

/**
 * Parses a script.
 * @throws GnuError with sed's message if the script is invalid.
 */
export function parseSedScript(text: string, dialect: Dialect): SedCommand[] {
  return new ScriptReader(text, dialect).read(false);
}
