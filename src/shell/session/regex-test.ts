/** The regular expression test `[[ TEXT =~ PATTERN ]]`. */
import { setVariable, unsetVariable } from '../environment.ts';
import type { Field } from '../language/fields.ts';
import { compileRegex } from '../regex/on-demand.ts';
import type { ShellEnvironment } from '../types.ts';

/** Thrown for an invalid pattern. The test then exits with status 2, without a message. */
export class InvalidRegex extends Error {}

/**
 * Tests `subject` against an extended regular expression and sets `BASH_REMATCH`. Quoted parts of the pattern match
 * literally.
 */
export function matchRegex(environment: ShellEnvironment, pattern: Field, subject: string): boolean {
  const parts = pattern.map(({ text, isQuoted }) =>
    isQuoted ? text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') : text,
  );
  const regex = compileRegex(parts.join(''), 'extended');
  if (typeof regex === 'string') throw new InvalidRegex(regex);
  const match = regex.search(subject)(0);
  for (const name of Object.keys(environment.variables)) {
    if (/^BASH_REMATCH\b/.test(name)) unsetVariable(environment, name);
  }
  if (!match) return false;
  setVariable(environment, 'BASH_REMATCH', match.groups[0] ?? '');
  for (const [index, text] of match.groups.entries())
    setVariable(environment, `BASH_REMATCH[${index}]`, text);
  return true;
}
