/** Suggests the command that a mistyped one was probably meant to be. */
import { findProgram } from './lookup.ts';
import type { Shell } from './shell.ts';

const SUGGESTIONS_MAX = 3;
/** The minimum length of a name for typo suggestions. Shorter names are one typo away from too many others. */
const NEAR_MISS_LENGTH_MIN = 3;
/** Matches a program and its subcommand typed without a space, such as `pvecmstatus`. */
const MISSING_SPACE = /^(pvecm|pvesr|pvesm|ha-manager|qm|pct|zpool|zfs|ceph|systemctl)[-_]?([a-z]{4,})$/;

/** Whether the names differ by one added, missing or wrong character, or by two swapped neighbours. */
function isOneEditApart(typed: string, name: string): boolean {
  let at = 0;
  while (at < typed.length && typed[at] === name[at]) at++;
  const [rest, other] = [typed.slice(at), name.slice(at)];
  const swapped = rest.charAt(1) + rest.charAt(0) + rest.slice(2);
  return [rest.slice(1), swapped].includes(other) || [rest, rest.slice(1)].includes(other.slice(1));
}

/** Groups of candidates, the most likely first. */
function candidates(names: readonly string[], typed: string, next: string): readonly (readonly string[])[] {
  const joined = ['', '-', '_'].map((separator) => typed + separator + next.replace(/^-+/, ''));
  const split = MISSING_SPACE.exec(typed);
  return [
    names.filter((name) => name === typed || joined.includes(name)),
    typed.length < NEAR_MISS_LENGTH_MIN ? [] : names.filter((name) => isOneEditApart(typed, name)),
    split ? [`${split[1]} ${split[2]}`] : [],
  ];
}

/**
 * Returns the "Did you mean" note that follows "command not found". Returns '' if there is no suggestion or standard
 * error is redirected: pipes and files get only bash's own output.
 */
export function suggestionNote(shell: Shell, [name = '', next = '']: readonly string[]): string {
  const { programs } = shell.runtime;
  // A known name is spelled correctly; it is just not installed here.
  if (!shell.streams.stderr.isTty || programs.has(name)) return '';
  for (const group of candidates(programs.names, name.toLowerCase(), next.toLowerCase())) {
    const found = group
      .filter((line) => findProgram(shell, line.replace(/ .*/, '')))
      .slice(0, SUGGESTIONS_MAX);
    if (found.length === 0) continue;
    return {
      de: `Quorate: Meinten Sie „${found.join('“ oder „')}“?\n`,
      en: `Quorate: Did you mean "${found.join('" or "')}"?\n`,
    }[shell.session.readerLang];
  }
  return '';
}
