/**
 * Typography rules for reader-facing text. Each returns its matches with context, so that a failure shows where to
 * look.
 */
import type { Lang } from '#i18n/language.ts';

const around = (text: string, at: number): string => text.slice(Math.max(0, at - 25), at + 25).trim();

function matchesInContext(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map((match) => `${match[0]} in „${around(text, match.index)}“`);
}

/**
 * Numbers whose dots are not decimal points: `PVE 9.2`, `OpenZFS 2.3`, `Lektion 2.4`, `(9.0)`. IP addresses are
 * exempt too.
 */
const VERSION =
  /(?:\b(?:VE|PVE|BY|OpenZFS|ZFS|Debian|Corosync|pve-[a-z-]+|Version|version|Stand|Lektion|lesson|seit|since|ist|is|L)\s?|\()\d+(?:\.\d+)+(?:-\d+)?/gu;
const IP_ADDRESS = /\b\d{1,3}(?:\.\d{1,3}){3}(?:\/\d+)?\b/gu;

/** Matches the hint of an input field that accepts both decimal notations. */
const EITHER_NOTATION = /\d,\d+ (?:oder|or) \d\.\d+|\d\.\d+ (?:oder|or) \d,\d+/gu;

const withoutVersions = (text: string): string => text.replace(IP_ADDRESS, '').replace(VERSION, '');

/** Rules that apply to both languages. */
function commonErrors(text: string): readonly string[] {
  return [
    ...matchesInContext(text, /\d %|\d%/gu),
    ...matchesInContext(text, /\d (?:h|min|s|ms|TiB|GiB|TB)(?![\p{L}\p{N}])/gu),
    ...matchesInContext(text, /\.\.\./gu),
    ...matchesInContext(text, / - /gu),
    ...matchesInContext(text, /"/gu),
    ...matchesInContext(text, /\p{L}'\p{L}/gu),
    ...matchesInContext(text, /\S+@\S+\.\p{L}+/gu),
    // Numbers of five or more digits need a thousands separator: 26.280 or 26,280.
    ...matchesInContext(text, /(?<![\p{L}\d.,:/_-])\d{5,}(?![\p{L}\d.,:/_-]*\p{L})/gu),
  ];
}

/** Whether opening and closing quotation marks alternate. */
function arePaired(marks: readonly string[], opening: string, closing: string): boolean {
  return marks.length % 2 === 0 && marks.every((mark, at) => mark === (at % 2 === 0 ? opening : closing));
}

function germanErrors(text: string): readonly string[] {
  const quotes = [...text.matchAll(/[„“”]/gu)].map(([mark]) => mark);
  return [
    ...matchesInContext(withoutVersions(text), /\d\.(?!\d{3}(?!\d))\d+/gu),
    ...matchesInContext(text, /\b(?:du|dich|dir|dein(?:e[mnrs]?)?|euch|euer|eure[mnrs]?)\b/giu),
    ...(arePaired(quotes, '„', '“') ? [] : [`quotes are not in pairs: ${quotes.join(' ')}`]),
    ...matchesInContext(text, /[«»]|(?<!‚[^‚‘]{0,200})‘|‚(?![^‚‘]*‘)/gu),
    ...matchesInContext(
      text,
      /(?<![\p{L}.])(?:z|d|u|o|i|s|v)\.(?: |(?=\p{L}))(?:B|h|a|ä|T|U|Ä|E|d|R|o|u)\./gu,
    ),
  ];
}

function englishErrors(text: string): readonly string[] {
  const quotes = [...text.matchAll(/[“”]/gu)].map(([mark]) => mark);
  return [
    ...matchesInContext(text, /\d,(?!\d{3}(?!\d))\d+/gu),
    ...matchesInContext(text, /[„‚«»]/gu),
    ...(arePaired(quotes, '“', '”') ? [] : [`quotes are not in pairs: ${quotes.join(' ')}`]),
  ];
}

/** Returns every violation of the language's typography rules in a text. */
export function typographyErrors(lang: Lang, written: string): readonly string[] {
  const text = written.replace(EITHER_NOTATION, '');
  return [...commonErrors(text), ...(lang === 'de' ? germanErrors(text) : englishErrors(text))];
}

/** The same for Markdown, such as an exercise's texts, whose `code` is exempt. */
export const markdownTypographyErrors = (lang: Lang, markdown: string): readonly string[] =>
  typographyErrors(lang, markdown.replace(/`[^`]*`/g, ''));

/** Finds filler phrases such as "in this lesson". */
export function fillerIn(text: string): readonly string[] {
  return matchesInContext(
    text,
    /in dieser lektion (?:werden|lernen)|wie bereits erwähnt|in der heutigen zeit|in this lesson|as mentioned (?:above|before)|in today’s world/giu,
  );
}
