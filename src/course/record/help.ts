/**
 * Counts the help that a learner used in an exercise. A result is "first try, unaided" only if every kind of help was
 * counted and is zero.
 */

/** The kinds of help that are counted. `retries` are wrong answers. */
export const HELP_KINDS = ['hints', 'solutions', 'undos', 'resets', 'retries'] as const;
export type HelpKind = (typeof HELP_KINDS)[number];

/** How often each kind of help was used. A kind is absent if the attempt began in a version that did not count it. */
export type Help = Readonly<Partial<Record<HelpKind, number>>>;

export const NO_HELP: Help = Object.fromEntries(HELP_KINDS.map((kind) => [kind, 0]));

export function withHelp(help: Help, kind: HelpKind): Help {
  return { ...help, [kind]: (help[kind] ?? 0) + 1 };
}

/** Reads the help counts from the fields of saved work. */
export function readHelp(fields: Readonly<Record<string, string>>): Help {
  const counted = HELP_KINDS.filter((kind) => /^\d{1,9}$/.test(fields[kind] ?? ''));
  return Object.fromEntries(counted.map((kind) => [kind, Number(fields[kind])]));
}

export function writeHelp(help: Help): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(help).map(([kind, count]) => [kind, String(count)]));
}

export function helpVerdict(help: Help): 'unaided' | 'helped' | 'unknown' {
  if (HELP_KINDS.some((kind) => (help[kind] ?? 0) > 0)) return 'helped';
  return HELP_KINDS.every((kind) => help[kind] === 0) ? 'unaided' : 'unknown';
}
