/**
 * Detects prompts, typographic characters and invisible characters in a command pasted from a wiki or word processor.
 * The shell would take them literally.
 */

export interface PasteProblem {
  readonly problem: 'prompt' | 'comment' | 'space' | 'invisible' | 'dash' | 'quote';
  /** The offending prompt or character. Spaces and invisible characters are given as a code point, e.g. `U+00A0`. */
  readonly found: string;
}

/** Matches a leading shell prompt, such as `root@pve:~#`, `[root@pve ~]#`, `pve1#`, `$` or `#`. */
export const PROMPT =
  /^\s*(?:[\w.-]+@[\w.-]+(?:: ?| )[~/][^\s#$]* ?[#$]|\[[\w.-]+@[^\]]*\][#$]|(?:[\w.:~-]*#|[$%❯])(?=\s))/;
export const DASHES = /[\u2010-\u2015\u2212]/g;
export const QUOTES = /[\u2018-\u201f«»]/g;
export const SPACES = /[\u00a0\u2000-\u200a\u202f\u205f\u3000]/g;
export const INVISIBLE = /\p{Cf}/gu;

const CHARACTERS = [
  ['space', SPACES],
  ['invisible', INVISIBLE],
  ['dash', DASHES],
  ['quote', QUOTES],
] as const;
/** Matches quoted strings and comments, where typographic and invisible characters are harmless. */
const LITERAL_TEXT = /'[^']*'|"[^"]*"|(?:^| )#.*/g;

function codePoint(character: string): string {
  return `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
}

export function findPasteProblem(line: string): PasteProblem | undefined {
  const prompt = PROMPT.exec(line)?.[0].trim();
  if (prompt) return { problem: prompt === '#' ? 'comment' : 'prompt', found: prompt };
  const code = line.replace(LITERAL_TEXT, '');
  for (const [problem, pattern] of CHARACTERS) {
    const found = code.match(pattern)?.[0];
    if (found)
      return { problem, found: problem === 'dash' || problem === 'quote' ? found : codePoint(found) };
  }
  return undefined;
}
