/** Finds the fields and texts of a ticket that do not fit together. */
import type { WrittenCheck } from './check.ts';
import type { Path, Problem } from './problem.ts';
import type { ExerciseFile } from './schema.ts';
import { suggestion } from './suggestion.ts';
import type { Texts } from './texts-schema.ts';
import { namesOf } from './ticket-names.ts';

const TICKET_FIELDS = ['position', 'layout', 'harms'] as const;
const STEP_FIELDS = ['id', 'goals', 'timeout'];
const VARIANT_TEXTS = ['label', 'cause', 'fix', 'trap'] as const;
/** Matches a `{name}` placeholder, but not the shell's `${name}` or awk's `'{print}'`. */
const PLACEHOLDER = /(?<![$'])\{([a-z]\w*)\}/gi;

/**
 * Lists the ticket's harm checks and its variants' checks, each with its path in the file. `only` restricts the
 * variants to the one at that index.
 */
export function ticketChecks({ harms = [], variants = [] }: ExerciseFile, only?: number) {
  const placed = (checks: readonly WrittenCheck[], ...path: Path) =>
    checks.map((check, index) => ({ check, path: [...path, index] }));
  return [
    ...placed(harms, 'harms'),
    ...variants.flatMap((variant, index) =>
      (only ?? index) === index
        ? (['goals', 'harms', 'remains'] as const).flatMap((list) =>
            placed(variant[list] ?? [], 'variants', index, list),
          )
        : [],
    ),
  ];
}

function* unknownPlaceholders(data: unknown, path: Path, known: readonly string[]): Generator<Problem> {
  if (typeof data === 'object' && data !== null)
    for (const [key, value] of Object.entries(data)) yield* unknownPlaceholders(value, [...path, key], known);
  if (typeof data !== 'string') return;
  for (const [row, line] of data.split('\n').entries())
    for (const [, name = ''] of line.matchAll(PLACEHOLDER))
      if (!known.includes(name))
        yield { path, row, message: `There is no placeholder '${name}'.${suggestion(name, known)}` };
}

function* fieldProblems(file: ExerciseFile): Generator<Problem> {
  const { kind, layout, start, steps, variants = [] } = file;
  if (kind !== 'drill') yield { path: ['variants'], message: "Variants need 'kind: drill'." };
  if (start || !layout)
    yield { path: [start ? 'start' : 'variants'], message: "Variants need 'layout' instead of 'start'." };
  if (steps.length > 1) yield { path: ['steps', 1], message: 'A ticket with variants has one step.' };
  for (const field of Object.keys(steps[0] ?? {}).filter((key) => !STEP_FIELDS.includes(key)))
    yield { path: ['steps', 0, field], message: `The step of a ticket with variants has no '${field}'.` };
  const goals = steps[0]?.goals?.map(({ id }) => id) ?? [];
  for (const [index, variant] of variants.entries())
    for (const [position, { id }] of (variant.goals ?? []).entries())
      if (!goals.includes(id))
        yield {
          path: ['variants', index, 'goals', position],
          message: `The ticket has no goal '${id}' to replace.${suggestion(id, goals)}`,
        };
}

function* textProblems({ variants = [], texts: all = {} }: ExerciseFile, texts: Texts): Generator<Problem> {
  const missing = (name: string, path: Path) => ({ path, message: `The text '${name}' does not exist.` });
  const ids = variants.map(({ id }) => id);
  if (!texts.from) yield missing('from', ['texts']);
  if (ids.length < 2 && Object.keys(texts.wrongCauses ?? {}).length === 0)
    yield missing('wrongCauses', ['texts']);
  for (const [index, id] of ids.entries())
    for (const key of VARIANT_TEXTS)
      if (!texts.variants?.[id]?.[key]) yield missing(`variants.${id}.${key}`, ['variants', index]);
  for (const [lang, own] of Object.entries(all)) {
    for (const id of Object.keys(own.variants ?? {}).filter((key) => !ids.includes(key)))
      yield {
        path: ['texts', lang, 'variants', id],
        message: `There is no variant '${id}' for this text.${suggestion(id, ids)}`,
      };
    for (const id of Object.keys(own.wrongCauses ?? {}).filter((key) => ids.includes(key)))
      yield { path: ['texts', lang, 'wrongCauses', id], message: `'${id}' is already the id of a variant.` };
  }
}

/**
 * Returns the problems in a ticket's fields, texts and placeholders. `texts` are its texts in the fallback language.
 */
export function lintTicket(file: ExerciseFile, texts: Texts): readonly Problem[] {
  if (!file.variants)
    return TICKET_FIELDS.filter((field) => file[field] !== undefined).map((field) => ({
      path: [field],
      message: `'${field}' needs 'variants'.`,
    }));
  const placeholders = Object.keys(namesOf(1));
  return [
    ...fieldProblems(file),
    ...textProblems(file, texts),
    ...unknownPlaceholders(file, [], placeholders),
  ];
}
