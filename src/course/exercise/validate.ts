/** Validates data against the exercise schema and reports the path of each problem. */

import type * as z from 'zod/mini';
import { isObject } from '../base/json.ts';
import type { Path, Problem } from './problem.ts';
import { type ExerciseFile, exerciseSchema } from './schema.ts';

function problemsOf(issue: z.core.$ZodIssue, parent: Path): readonly Problem[] {
  const path = [...parent, ...issue.path.map((key) => (typeof key === 'number' ? key : String(key)))];
  if (issue.code === 'unrecognized_keys')
    return [{ path: [...path, ...issue.keys.slice(0, 1)], message: issue.message }];
  if (issue.code === 'invalid_key') return issue.issues.flatMap((inner) => problemsOf(inner, path));
  // For a union, the alternative that matches the value's type has the most useful message.
  const fitting =
    issue.code === 'invalid_union'
      ? issue.errors.find((issues) =>
          issues.some(
            (inner) => inner.path.length > 0 || !['invalid_type', 'invalid_union'].includes(inner.code),
          ),
        )
      : undefined;
  if (fitting) return fitting.flatMap((inner) => problemsOf(inner, path));
  const isMissing = path.length > 0 && issue.input === undefined && issue.code.startsWith('invalid_');
  const name = path.findLast((key) => typeof key === 'string');
  if (name === undefined && issue.code === 'invalid_type')
    return [{ path, message: "This is not an exercise. One begins with 'format: quorate-exercise'." }];
  if (isMissing) return [{ path, message: `'${name}' is missing.` }];
  const isPlaceholder = isObject(issue.input) && Object.values(issue.input).every((value) => value === null);
  const cause = issue.message === 'Invalid input' ? 'This kind of value is not allowed here.' : issue.message;
  const advice = isPlaceholder ? " Put a value that begins with '{' in quotes." : '';
  return [{ path, message: `${name ? `${name}: ` : ''}${cause}${advice}` }];
}

type Validated<File> = { readonly file: File } | { readonly problems: readonly Problem[] };

export const validateExercise = (data: unknown): Validated<ExerciseFile> =>
  validateWith(exerciseSchema, data);

export function validateWith<File>(schema: z.ZodMiniType<File>, data: unknown): Validated<File> {
  const parsed = schema.safeParse(data, { reportInput: true });
  return parsed.success
    ? { file: parsed.data }
    : { problems: parsed.error.issues.flatMap((issue) => problemsOf(issue, [])) };
}
