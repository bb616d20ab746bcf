/** Separates the wording of a query or message from what differs between clusters: names, ids and log prefixes. */

const QUERY_LENGTH_MAX = 2000;

/** "Mar 04 11:02:13 host daemon[812]:", also with an ISO date. */
const JOURNAL_PREFIX = /(?:\p{L}{3} +\d+ |[\d-]{10}[T ])?\d\d:\d\d:\d\d\S* \S+ (?:\S+\[\d+\]|kernel):/gu;
/** The task viewer's prefix, and tags such as "[TOTEM ]" or "[SOLVED]". */
const TAG = /TASK ERROR:|\[\p{Lu}+ *\]/gu;
const QUOTED_NAME = /(?<!\p{L})['‘][^\s'’]+['’]/gu;
/** A number, id, address, path or prompt. */
const VALUE = /[\d@]|\/.*\//;
const QUOTATION = /["„“«»]([^"„“”«»]+)["“”«»]|^['‘‚](.+)['’‘]$/gu;

export interface Query {
  /** What was typed, without log prefixes and quoted names. */
  readonly text: string;
  /** What was typed in quotation marks. */
  readonly quotations: readonly string[];
}

export function parseQuery(input: string): Query {
  const typed = input.trim().slice(0, QUERY_LENGTH_MAX);
  const text = typed.replaceAll(JOURNAL_PREFIX, ' ').replaceAll(TAG, ' ').replaceAll(QUOTED_NAME, ' ');
  return {
    text: text.trim() || typed,
    quotations: [...typed.matchAll(QUOTATION)].map(([, double, single]) => double ?? single ?? ''),
  };
}

/** Returns the part of a text that reads the same on every cluster. */
export function withoutValues(text: string): string {
  return text
    .replaceAll(QUOTED_NAME, ' ')
    .split(/\s+/)
    .filter((piece) => !VALUE.test(piece))
    .join(' ');
}
