/** Counts what a learner used in an exercise, and judges whether any of it was help. */

/** Only hints and shown solutions count as help. */
export const HELP_KINDS = ['hints', 'solutions'] as const;
/** What a learner corrected without help. It is recorded, but lowers no result. `retries` are wrong answers. */
export const CORRECTION_KINDS = ['undos', 'resets', 'retries'] as const;
export const COUNTED_KINDS = [...HELP_KINDS, ...CORRECTION_KINDS] as const;
export type HelpKind = (typeof COUNTED_KINDS)[number];

/** How often each kind was used. A kind is absent if the attempt began in a version that did not count it. */
export type Help = Readonly<Partial<Record<HelpKind, number>>>;

export const NO_HELP: Help = Object.fromEntries(COUNTED_KINDS.map((kind) => [kind, 0]));

export function withHelp(help: Help, kind: HelpKind): Help {
  return { ...help, [kind]: (help[kind] ?? 0) + 1 };
}

/** Reads the help counts from the fields of saved work. */
export function readHelp(fields: Readonly<Record<string, string>>): Help {
  const counted = COUNTED_KINDS.filter((kind) => /^\d{1,9}$/.test(fields[kind] ?? ''));
  return Object.fromEntries(counted.map((kind) => [kind, Number(fields[kind])]));
}

export function writeHelp(help: Help): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(help).map(([kind, count]) => [kind, String(count)]));
}

export function helpVerdict(help: Help): 'unaided' | 'helped' | 'unknown' {
  if (HELP_KINDS.some((kind) => (help[kind] ?? 0) > 0)) return 'helped';
  return HELP_KINDS.every((kind) => help[kind] === 0) ? 'unaided' : 'unknown';
}
