/** The fields that make a lab the script of a how-to guide. `docs/authoring/how-to.md` describes them. */
import * as z from 'zod/mini';
import { LANGUAGES } from '#i18n/language.ts';
import { variant as drillVariant, layout } from '../exercise/drill-schema.ts';
import { exerciseSchema, step } from '../exercise/schema.ts';
import { fields, id, listById, script } from '../exercise/schema-parts.ts';
import { NAME_KINDS, WORD_FORMATS } from './names.ts';

const { goals } = step.shape;
const { start, conditions } = exerciseSchema.shape;
const placeholder = z.string().check(z.regex(/^\w+$/, 'Expected a name of letters and digits.'));
const word = z.union([z.string(), z.number()]);
const values = z.optional(z.record(placeholder, z.union([word, z.array(z.string())])));
/** What the reader knows without a command, such as that there is no free disk bay. */
const given = z.optional(z.array(id));

/** What a verdict claims: the goals hold right after the script. */
const claim = fields({
  script: z.optional(script),
  goals,
  /** Whether the claim is about the cluster as it is at `<Verify>`, and not at the verdict. */
  isAtEnd: z.optional(z.boolean()),
  /** The goals under `later` that the verdict tells the reader to give up. */
  givesUp: given,
});

/** What a guide sets for all its variants, and a variant for itself. */
const situation = {
  ...z.pick(drillVariant, { setup: true, goals: true, unavoidable: true }).shape,
  layout: z.optional(
    fields({
      ...z.pick(layout, { hasOutsider: true, hasSingleLink: true }).shape,
      /** The devices from which each node boots with ZFS, unless it already does. */
      bootMirror: z.optional(z.tuple([z.string(), z.string()])),
      /** The devices that have twice the usual size on each node. */
      largeDisks: z.optional(z.array(z.string())),
    }),
  ),
  values,
  given,
  /** What happens after the reader has finished, such as a reboot, and what must hold then. */
  later: z.optional(fields({ script: z.optional(script), goals })),
  verdicts: z.optional(z.record(id, claim)),
};

/** A link to another guide that the reader follows. */
const follow = fields({
  guide: id,
  /** How many links to that guide the reader passes first. */
  skip: z.optional(z.int()),
  values,
  given,
  goals,
  /** How the first guide goes on. Default: `end` after a probe has stopped the reader, otherwise `continue`. */
  next: z.optional(z.enum(['continue', 'restart', 'end'])),
});

const variant = fields({
  id,
  /** The cluster of the matrix that an additional variant begins with. Default: the lab's. */
  cluster: z.optional(id),
  /** Replaces parts of that cluster's start. */
  start: z.optional(z.partial(start.def.innerType)),
  ...situation,
  follow: z.optional(z.array(follow)),
  /** Whether this is a usual path like the example's, on which the guide is entered again after each change. */
  isUsual: z.optional(z.boolean()),
});

export const nameSchema = fields({
  kind: z.enum(NAME_KINDS),
  format: z.optional(z.enum(WORD_FORMATS)),
  example: word,
  /** The names for which the form refuses the same value. It always does so for two of the kind `disk`. */
  differsFrom: z.optional(z.array(placeholder)),
  belongsTo: z.optional(z.array(z.string())),
  ofGuest: z.optional(z.boolean()),
  cable: z.optional(id),
  versionOf: z.optional(placeholder),
  subnetOf: z.optional(placeholder),
  if: z.optional(z.string()),
  taken: z.optional(z.array(z.string())),
  role: z.optional(z.union([id, z.literal(false)])),
});

/** What a page needs besides its lab. The shared verification has only this. */
export const pageSchema = fields({
  /** Commands that the page shows and the lab does not need. */
  steps: z.optional(listById(z.pick(step, { id: true, solution: true, show: true, inShell: true }))),
  /** What the reader looks for: a regular expression for the output of the command that begins with `in`. */
  signs: z.optional(z.record(id, fields({ in: z.string(), shows: z.string() }))),
});

export const guideFields = {
  guide: fields({
    names: z.record(placeholder, nameSchema),
    ...pageSchema.shape,
    leadsOn: z.optional(z.boolean()),
    conditions,
    ...situation,
  }),
  variants: z.optional(listById(variant)),
};

const labels = z.optional(z.record(id, fields({ label: z.string(), hint: z.optional(z.string()) })));

export const guideTextFields = { names: labels, variants: labels };

/** Reads a guide's own fields and drops those of its lab. */
export const guideSchema = z.object({
  ...guideFields,
  texts: z.record(z.string(), z.object(guideTextFields)),
});

/** The clusters on which every guide is played. */
export const matrixSchema = listById(fields({ id, start: start.def.innerType, values, given }));

const translated = z.record(z.enum(LANGUAGES), z.string());

/** The questions that guides can ask, by id. */
export const questionsSchema = z.record(
  id,
  fields({
    label: translated,
    hint: z.optional(translated),
    isShared: z.optional(z.boolean()),
    options: z.array(
      fields({ id: z.string(), label: translated, says: z.optional(translated), facts: given }),
    ),
  }),
);

export type WordedQuestion = z.infer<typeof questionsSchema>[string] & { readonly id: string };
export type GuideFile = z.infer<typeof guideSchema>;
export type Variant = z.infer<typeof variant>;
export type Follow = z.infer<typeof follow>;
export type MatrixCluster = z.infer<typeof matrixSchema>[number];
export type GuideValues = Readonly<NonNullable<z.infer<typeof values>>>;
