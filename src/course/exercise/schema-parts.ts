/** Building blocks of the exercise schema: names, spans and checks. */
import * as z from 'zod/mini';
import type { WrittenCheck } from './check.ts';
import { type ArgumentKind, type CheckDefinition, kindOf, SIZE } from './checks/define.ts';
import { CHECKS } from './checks/index.ts';
import { suggestion } from './suggestion.ts';

// zod/mini has no default messages of its own.
z.config(z.locales.en());

/** Creates an object schema that rejects unknown keys and suggests the nearest known one. */
export function fields<Shape extends z.core.$ZodShape>(shape: Shape, noun = 'field') {
  return z.strictObject(shape, {
    error: (issue) => {
      const [key] = issue.code === 'unrecognized_keys' ? issue.keys : [];
      return key === undefined
        ? undefined
        : `Unknown ${noun} '${key}'.${suggestion(key, Object.keys(shape))}`;
    },
  });
}

export const id = z.string().check(
  z.regex(/^[a-z][\w-]{0,62}$/i, 'Expected an id: a letter, then letters, digits, hyphens or underscores.'),
  z.refine((value) => !(value in Object.prototype), 'This id is reserved.'),
);

/** The id of a question. Unlike other ids, it may contain dots, as in `row-h-99.5`. */
export const questionId = z.string().check(
  z.regex(
    /^[a-z][\w.-]{0,62}$/i,
    'Expected an id: a letter, then letters, digits, dots, hyphens or underscores.',
  ),
  z.refine((value) => !(value in Object.prototype), 'This id is reserved.'),
);

export const lesson = z.string().check(z.regex(/^L\d+\.\d+$/, 'Expected a lesson such as L1.3.'));
export const script = z.string().check(z.maxLength(200_000));
export const span = z
  .string('Expected a time such as 90s or 10m.')
  .check(z.regex(/^\d+(\.\d+)?\s*(ms|s|m|min|h)$/, 'Expected a time such as 90s or 10m.'));

/** Creates a schema for a list whose entries have unique ids. */
export function listById<Item extends z.ZodMiniType<{ readonly id: string }>>(item: Item, max = 100) {
  return z.array(item).check(
    z.maxLength(max),
    z.superRefine((items, context) => {
      for (const [index, one] of items.entries())
        if (items.findIndex((other) => other.id === one.id) < index)
          context.addIssue({
            code: 'custom',
            path: [index, 'id'],
            message: `The id '${one.id}' is used twice.`,
          });
    }),
  );
}

const placeholder = z.string().check(z.regex(/^\{\w+\}$/));
const word = z.string().check(z.minLength(1), z.maxLength(1000));
const GUEST = 'Expected a guest such as 100, vm:100 or ct:101.';
const guest = z.union(
  [z.int(), z.string().check(z.regex(/^((vm|ct|\{type\}):)?(\d+|\{\w+\})$/, GUEST))],
  GUEST,
);

const ARGUMENTS: Readonly<Record<ArgumentKind, z.ZodMiniType>> = {
  host: word,
  hosts: z.union([z.array(word).check(z.minLength(1)), word], 'Expected a list of hosts.'),
  guest,
  guests: z.union([z.array(guest).check(z.minLength(1)), guest], 'Expected a list of guests.'),
  text: z.union([word, z.number()], 'Expected a text.'),
  number: z.union([z.number(), placeholder], 'Expected a number.'),
  size: z.string('Expected a size such as 50 GiB.').check(z.regex(SIZE, 'Expected a size such as 50 GiB.')),
  span,
};

function argumentsOf({ parameters }: CheckDefinition): z.ZodMiniType {
  const entries = Object.entries(parameters);
  const byName = fields(
    Object.fromEntries(
      entries.map(([name, kind]) => [
        name,
        kind.endsWith('?') ? z.optional(ARGUMENTS[kindOf(kind)]) : ARGUMENTS[kindOf(kind)],
      ]),
    ),
    'argument',
  );
  const [first, ...others] = Object.values(parameters);
  const isShort = first && others.every((kind) => kind.endsWith('?'));
  return isShort ? z.union([ARGUMENTS[kindOf(first)], byName]) : byName;
}

const CHECK_FIELDS: Readonly<Record<string, z.ZodMiniType>> = {
  ...Object.fromEntries(
    Object.entries(CHECKS).map(([name, definition]) => [
      name,
      z.optional(argumentsOf(definition)).check(z.meta({ id: `check-${name}` })),
    ]),
  ),
  not: z.optional(z.lazy(() => check)),
  all: z.optional(z.lazy(() => z.array(check).check(z.minLength(1)))),
  any: z.optional(z.lazy(() => z.array(check).check(z.minLength(1)))),
  own: z.optional(id),
};

/** Schema for an object with the fields of `shape` and exactly one check. */
export function checkWith<Shape extends z.core.$ZodShape>(
  shape: Shape,
): z.ZodMiniType<z.infer<z.ZodMiniObject<Shape>> & WrittenCheck> {
  const schema: z.ZodMiniType = fields({ ...shape, ...CHECK_FIELDS }, 'check').check(
    z.refine((value) => Object.keys(value).filter((key) => Object.hasOwn(CHECK_FIELDS, key)).length === 1, {
      error: 'Expected exactly one check. Combine several with all or any.',
      when: ({ issues }) => issues.length === 0,
    }),
  );
  return schema as z.ZodMiniType<z.infer<z.ZodMiniObject<Shape>> & WrittenCheck>;
}

export const check: z.ZodMiniType<WrittenCheck> = checkWith({}).check(z.meta({ id: 'check' }));
