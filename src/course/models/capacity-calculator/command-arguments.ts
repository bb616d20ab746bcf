/** Splits a pasted command into arguments with the shell's lexer, after removing copy-and-paste artefacts. */
import type { Checked } from '#availability/issue.ts';
import { expandBraces } from '#shell/language/braces.ts';
import { UnfinishedInput } from '#shell/language/faults.ts';
import { tokenize } from '#shell/language/lexer.ts';
import { LimitExceeded } from '#shell/limits.ts';
import { DASHES, INVISIBLE, PROMPT, QUOTES, SPACES } from '#shell/lineeditor/paste-problems.ts';
import { type LineIssue, type LineNote, refused } from './line-issue.ts';

const MAX_LENGTH = 20_000;
const MAX_WORDS = 1000;
/** Matches the brackets in a glob such as `sd[a-f]` or `nvme[013]n1`. */
const BRACKETS = /\[((?:[a-z\d](?:-[a-z\d])?)+)\]/gi;
const COMMAND = /^\s*(?:sudo\s+)?(?:\/usr)?(?:\/s?bin\/)?(?=zpool\b)/;

/**
 * Strips the shell prompt, `sudo` and the program's directory from a line. A leading `#` counts as a prompt before
 * `zpool`, and as a comment otherwise.
 */
function withoutPrompt(line: string): string {
  const rest = line.replace(PROMPT, '');
  return COMMAND.test(rest) ? rest.replace(COMMAND, '') : line.replace(/^> /, '');
}

/**
 * Rewrites a bracket pattern as a brace expansion. It describes another machine's disks, so every possible name is
 * meant.
 */
function bracketsAsBraces(_: string, set: string): string {
  const items = (set.match(/.-.|./g) ?? []).map((item) => item.replace(/(.)-(.)/, '{$1..$2}'));
  return items.length > 1 ? `{${items.join(',')}}` : items.join('');
}

function clean(line: string): string {
  return line
    .replace(INVISIBLE, '')
    .replace(SPACES, ' ')
    .replace(DASHES, '-')
    .replace(QUOTES, '"')
    .split(/\r\n?|\n/)
    .map((part) => withoutPrompt(part).trimEnd())
    .join('\n')
    .replaceAll(' \\ ', ' ')
    .replace(/;\n*$/, '')
    .replace(BRACKETS, bracketsAsBraces);
}

function split(line: string): Checked<readonly string[], LineIssue> {
  const words: string[] = [];
  for (const token of tokenize(line)) {
    if (token.kind === 'newline' || token.kind === 'end') continue;
    if (token.kind !== 'word' || token.word.some(({ kind }) => kind !== 'text'))
      return refused({ code: 'shell', word: token.raw });
    const expanded = expandBraces(token.word);
    if (words.length + expanded.length > MAX_WORDS) return refused({ code: 'too-long' });
    words.push(
      ...expanded.map((word) => word.map((part) => (part.kind === 'text' ? part.text : '')).join('')),
    );
  }
  return { ok: true, value: words };
}

export function splitCommand(line: string): Checked<readonly string[], LineIssue> {
  if (line.length > MAX_LENGTH) return refused({ code: 'too-long' });
  try {
    return split(clean(line));
  } catch (error) {
    if (error instanceof UnfinishedInput) return refused({ code: 'unfinished' });
    if (error instanceof LimitExceeded) return refused({ code: 'too-long' });
    throw error;
  }
}

/** The characters that `splitCommand` corrects and a real shell would not. */
export function typographyNotes(line: string): readonly LineNote[] {
  return [
    { code: 'dash', items: line.match(DASHES)?.slice(0, 1) ?? [] },
    { code: 'quote', items: line.match(QUOTES) ?? [] },
  ];
}
