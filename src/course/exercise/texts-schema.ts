/** The texts of an exercise in one language. All are optional here, because a language may fall back to another. */
import { z } from 'zod';
import { fields, id, questionId } from './schema-parts.ts';

const TEXT = 'Expected a text. Put it in quotes if it contains ": ", or is true, false or a decimal number.';
const prose = z.string().trim().min(1).max(10_000);
const text = z.union([prose, z.int().transform(String)], TEXT).meta({ id: 'text' });
const byId = <Value extends z.ZodType>(value: Value) => z.record(id, value);

const question = fields({
  question: text,
  /** Follows the right answer. For a choice, it follows every option that has no `why` of its own. */
  why: text,
  options: byId(z.union([text, fields({ text, why: text.optional() })], TEXT)),
  errors: byId(text),
  pairs: byId(fields({ left: text, right: text, why: text })),
})
  .partial()
  .meta({ id: 'question-texts' });

const step = fields({
  /** The title of the chapter that begins with this step. */
  chapter: text,
  title: text,
  /** Background that the learner needs for the task. */
  idea: text,
  task: text,
  done: text,
  notes: text,
  hints: z.array(text).max(20),
  /** Replaces a check's sentence that would give an answer away. */
  goals: byId(text),
  /** For guards and advice. */
  warnings: byId(text),
  /** By fault, as a script writes it. */
  buttons: z.record(z.string(), text),
  predict: question,
  questions: z.record(questionId, question),
})
  .partial()
  .meta({ id: 'step-texts' });

export const textsSchema = fields({
  title: text,
  intro: text,
  onHardware: text,
  /** The sentences of the checks in `checks.ts`. */
  checks: byId(text),
  steps: byId(step),
  mistake: step,
  wayBack: step,
  /** The sender of a drill's ticket. */
  from: text,
  /** `label` names the cause in a few words, among the `wrongCauses`, when the learner is asked for it. */
  variants: byId(fields({ label: text, cause: text, fix: text, trap: text }).partial()),
  wrongCauses: byId(text),
}).partial();

export type Texts = z.infer<typeof textsSchema>;
export type StepTexts = z.infer<typeof step>;
export type QuestionTexts = z.infer<typeof question>;
