/** Building blocks of the exercise schema: names, spans and checks. */
import { z } from 'zod';
import type { WrittenCheck } from './check.ts';
import { type ArgumentKind, type CheckDefinition, kindOf, SIZE } from './checks/define.ts';
import { CHECKS } from './checks/index.ts';
import { suggestion } from './suggestion.ts';

/** An object that refuses unknown keys and suggests the nearest known one. */
export function fields<Shape extends z.ZodRawShape>(shape: Shape, noun = 'field') {
  return z.strictObject(shape, {
    error: (issue) => {
      const [key] = issue.code === 'unrecognized_keys' ? issue.keys : [];
      return key === undefined
        ? undefined
        : `Unknown ${noun} '${key}'.${suggestion(key, Object.keys(shape))}`;
    },
  });
}

export const id = z
  .string()
  .regex(/^[a-z][\w-]{0,62}$/i, 'Expected an id: a letter, then letters, digits, hyphens or underscores.')
  .refine((value) => !(value in Object.prototype), 'This id is reserved.');

/** May also contain dots, as in `row-h-99.5`. */
export const questionId = z
  .string()
  .regex(
    /^[a-z][\w.-]{0,62}$/i,
    'Expected an id: a letter, then letters, digits, dots, hyphens or underscores.',
  )
  .refine((value) => !(value in Object.prototype), 'This id is reserved.');

export const lesson = z.string().regex(/^L\d+\.\d+$/, 'Expected a lesson such as L1.3.');
export const script = z.string().max(200_000);
export const span = z
  .string('Expected a time such as 90s or 10m.')
  .regex(/^\d+(\.\d+)?\s*(ms|s|m|min|h)$/, 'Expected a time such as 90s or 10m.');

/** A list whose entries have different ids. */
export function listById<Item extends z.ZodType<{ readonly id: string }>>(item: Item, max = 100) {
  return z
    .array(item)
    .max(max)
    .superRefine((items, context) => {
      for (const [index, one] of items.entries())
        if (items.findIndex((other) => other.id === one.id) < index)
          context.addIssue({
            code: 'custom',
            path: [index, 'id'],
            message: `The id '${one.id}' is used twice.`,
          });
    });
}

const placeholder = z.string().regex(/^\{\w+\}$/);
const word = z.string().min(1).max(1000);
const GUEST = 'Expected a guest such as 100, vm:100 or ct:101.';
const guest = z.union([z.int(), z.string().regex(/^((vm|ct):)?(\d+|\{\w+\})$/, GUEST)], GUEST);

const ARGUMENTS: Readonly<Record<ArgumentKind, z.ZodType>> = {
  host: word,
  hosts: z.union([z.array(word).min(1), word], 'Expected a list of hosts.'),
  guest,
  guests: z.union([z.array(guest).min(1), guest], 'Expected a list of guests.'),
  text: z.union([word, z.number()], 'Expected a text.'),
  number: z.union([z.number(), placeholder], 'Expected a number.'),
  size: z.string('Expected a size such as 50 GiB.').regex(SIZE, 'Expected a size such as 50 GiB.'),
  span,
};

function argumentsOf({ parameters }: CheckDefinition): z.ZodType {
  const entries = Object.entries(parameters);
  const byName = fields(
    Object.fromEntries(
      entries.map(([name, kind]) => [
        name,
        kind.endsWith('?') ? ARGUMENTS[kindOf(kind)].optional() : ARGUMENTS[kindOf(kind)],
      ]),
    ),
    'argument',
  );
  const [first, ...others] = Object.values(parameters);
  const isShort = first && others.every((kind) => kind.endsWith('?'));
  return isShort ? z.union([ARGUMENTS[kindOf(first)], byName]) : byName;
}

const CHECK_FIELDS: Readonly<Record<string, z.ZodType>> = {
  ...Object.fromEntries(
    Object.entries(CHECKS).map(([name, definition]) => [
      name,
      argumentsOf(definition)
        .optional()
        .meta({ id: `check-${name}` }),
    ]),
  ),
  not: z.lazy(() => check).optional(),
  all: z.lazy(() => z.array(check).min(1)).optional(),
  any: z.lazy(() => z.array(check).min(1)).optional(),
  own: id.optional(),
};

/** Schema for an object with the fields of `shape` and exactly one check. */
export function checkWith<Shape extends z.ZodRawShape>(
  shape: Shape,
): z.ZodType<z.infer<z.ZodObject<Shape>> & WrittenCheck> {
  const schema: z.ZodType = fields({ ...shape, ...CHECK_FIELDS }, 'check').refine(
    (value) => Object.keys(value).filter((key) => Object.hasOwn(CHECK_FIELDS, key)).length === 1,
    {
      message: 'Expected exactly one check. Combine several with all or any.',
      when: ({ issues }) => issues.length === 0,
    },
  );
  return schema as z.ZodType<z.infer<z.ZodObject<Shape>> & WrittenCheck>;
}

export const check: z.ZodType<WrittenCheck> = checkWith({}).meta({ id: 'check' });
