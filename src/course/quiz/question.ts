/** The schema of a question in `content/quizzes`. It holds both languages and an explanation for every choice. */

import * as z from 'zod/mini';
import { LANGUAGES, type Translated } from '#i18n/language.ts';
import { levels, topics } from './tags.ts';
import { answerUnits } from './unit.ts';

// zod/mini has no default messages of its own.
z.config(z.locales.en());

const sentence = z
  .string('expected a text')
  .check(z.trim(), z.minLength(1, 'expected a text, not an empty one'));

/** A text in both languages. */
const text = z.strictObject({ de: sentence, en: sentence }, 'expected a text under de and one under en');

const explained = z.extend(text, { why: text });

const option = z.extend(explained, {
  right: z.optional(z.boolean('expected true, or no such line')),
  /** Replaces `why` in the variants of a template in which the option is wrong. */
  whyNot: z.optional(text),
});

const anchor = z
  .string('expected the anchor of a heading, e.g. "#quorum"')
  .check(z.regex(/^#[^\s#]+$/u, 'expected the anchor of a heading, e.g. "#quorum"'));

const source = z.strictObject({
  title: sentence,
  url: z.optional(z.url('expected a full address with https://')),
});

const SLIDE = 'expected a slide of the talk, 1 to 16';

const common = {
  id: z.string().check(z.regex(/^M\d{1,2}-Q\d{1,3}$/, 'expected an id like M4-Q2')),
  /** Where the answer is taught. */
  lesson: z
    .string('expected a lesson, e.g. L4.1')
    .check(z.regex(/^L\d+\.\d+$/, 'expected a lesson, e.g. L4.1')),
  slide: z.optional(z.int(SLIDE).check(z.minimum(1, SLIDE), z.maximum(16, SLIDE))),
  source,
  /** The heading in that lesson under which the answer is explained. */
  read: z.optional(z.strictObject({ de: anchor, en: anchor })),
  question: text,
  /** Fragment of a link that plays the situation in the sandbox. */
  watch: z.optional(sentence),
};

/** The metadata that is available without computing the question's template. */
export const header = z.looseObject({
  id: common.id,
  lesson: common.lesson,
  slide: common.slide,
  /**
   * The question's revision. Increase it when stored answers would no longer fit, and move the old revision to
   * `retired/`.
   */
  revision: z._default(z.int('expected a whole number').check(z.minimum(1, 'expected 1 or more')), 1),
  level: z._default(z.enum(levels, `expected one of ${levels.join(', ')}`), 'understand'),
  topics: z._default(z.array(z.enum(topics, `expected one of ${topics.join(', ')}`)), []),
  template: z.optional(sentence),
});

const choice = z.array(option, 'expected a list of options').check(
  z.minLength(2, 'expected at least two options'),
  z.superRefine((options, context) => reportDuplicates(options, context)),
);

const oneRight = choice.check(
  z.refine(
    (options) => options.filter(({ right }) => right).length === 1,
    'expected exactly one option with right: true',
  ),
);

const single = z.strictObject({ ...common, type: z.literal('single'), options: oneRight });

const readOutput = z.strictObject({
  ...common,
  type: z.literal('read-output'),
  /** The exact terminal output. */
  output: z
    .string('expected what the terminal shows')
    .check(z.minLength(1, 'expected what the terminal shows')),
  options: oneRight,
});

const multiple = z.strictObject({
  ...common,
  type: z.literal('multiple'),
  options: choice.check(
    z.refine(
      (options) => options.some(({ right }) => right) && options.some(({ right }) => !right),
      'expected at least one option with right: true and one without',
    ),
  ),
});

const answer = z.strictObject({
  value: z.number('expected a number'),
  /** The unit of the value. Absent for a bare number. */
  unit: z.optional(z.enum(answerUnits, `expected one of ${answerUnits.join(', ')}`)),
  /** Largest accepted distance from the value, in its unit. */
  tolerance: z.number('expected a number').check(z.minimum(0, 'expected 0 or more')),
});

const numeric = z
  .strictObject({
    ...common,
    type: z.literal('numeric'),
    answer,
    why: text,
    /** The results of typical mistakes, in the answer's unit, each with an explanation. */
    errors: z.optional(z.array(z.strictObject({ value: z.number('expected a number'), why: text }))),
  })
  .check(
    z.superRefine(({ answer: { value, tolerance }, errors = [] }, context) => {
      for (const [at, error] of errors.entries())
        if (Math.abs(error.value - value) <= tolerance)
          context.addIssue({
            code: 'custom',
            path: ['errors', at, 'value'],
            message: 'expected a value that is not right',
          });
    }),
  );

const order = z.strictObject({
  ...common,
  type: z.literal('order'),
  /** The items to sort, in the correct order. */
  items: z.array(explained, 'expected a list of items').check(
    z.minLength(3, 'expected at least three items'),
    z.superRefine((items, context) => reportDuplicates(items, context)),
  ),
  why: text,
});

const match = z.strictObject({
  ...common,
  type: z.literal('match'),
  pairs: z.array(z.strictObject({ left: text, right: text, why: text }), 'expected a list of pairs').check(
    z.minLength(3, 'expected at least three pairs'),
    z.superRefine((pairs, context) => {
      reportDuplicates(
        pairs.map(({ left }) => left),
        context,
      );
      reportDuplicates(
        pairs.map(({ right }) => right),
        context,
      );
    }),
  ),
  why: text,
});

/** Reports entries with identical text, which a learner could not tell apart. */
function reportDuplicates(entries: readonly Translated[], context: z.core.$RefinementCtx): void {
  for (const lang of LANGUAGES) {
    const seen = new Set<string>();
    for (const [at, { [lang]: words }] of entries.entries()) {
      if (seen.has(words))
        context.addIssue({ code: 'custom', path: [at, lang], message: `“${words}” is there twice` });
      seen.add(words);
    }
  }
}

const questionTypes = ['single', 'multiple', 'numeric', 'order', 'match', 'read-output'] as const;

export const question = z.discriminatedUnion(
  'type',
  [single, multiple, numeric, order, match, readOutput],
  `expected one of ${questionTypes.join(', ')}`,
);
export type Question = z.infer<typeof question>;
