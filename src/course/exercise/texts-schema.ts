/** The texts of an exercise in one language. All are optional here, because a language may fall back to another. */
import * as z from 'zod/mini';
import { fields, id, questionId } from './schema-parts.ts';

const TEXT = 'Expected a text. Put it in quotes if it contains ": ", or is true, false or a decimal number.';
const prose = z.string().check(z.trim(), z.minLength(1), z.maxLength(10_000));
const text = z.union([prose, z.pipe(z.int(), z.transform(String))], TEXT).check(z.meta({ id: 'text' }));
const byId = <Value extends z.ZodMiniType>(value: Value) => z.record(id, value);

const question = z
  .partial(
    fields({
      question: text,
      /**
       * The explanation shown after the right answer. In a choice, it is the default for options without their own
       * `why`.
       */
      why: text,
      options: byId(z.union([text, fields({ text, why: z.optional(text) })], TEXT)),
      errors: byId(text),
      pairs: byId(fields({ left: text, right: text, why: text })),
    }),
  )
  .check(z.meta({ id: 'question-texts' }));

const step = z
  .partial(
    fields({
      /** The title of the chapter that begins with this step. */
      chapter: text,
      title: text,
      /** Background that the learner needs for the task. */
      idea: text,
      task: text,
      done: text,
      alreadyDone: text,
      notes: text,
      hints: z.array(text).check(z.maxLength(20)),
      /** Goal texts by id. They replace the generated sentences. */
      goals: byId(text),
      /** The messages of the step's guards and advice, by id. */
      warnings: byId(text),
      /** Button labels, keyed by the fault in script notation. */
      buttons: z.record(z.string(), text),
      predict: question,
      questions: z.record(questionId, question),
    }),
  )
  .check(z.meta({ id: 'step-texts' }));

export const textsSchema = z.partial(
  fields({
    title: text,
    intro: text,
    onHardware: text,
    /** What "Build a cluster" has covered, and what this lab adds. */
    afterFirstHour: text,
    /** The sentences of the checks in `checks.ts`. */
    checks: byId(text),
    steps: byId(step),
    mistake: step,
    wayBack: step,
    /** The sender of a drill's ticket. */
    from: text,
    /**
     * The texts of each cause of a drill. `label` is its short name, offered together with the `wrongCauses` when the
     * learner must name the cause.
     */
    variants: byId(z.partial(fields({ label: text, cause: text, fix: text, advice: text, trap: text }))),
    wrongCauses: byId(text),
  }),
);

export type Texts = z.infer<typeof textsSchema>;
export type StepTexts = z.infer<typeof step>;
export type QuestionTexts = z.infer<typeof question>;
