/** Reads the questions that the webinar asks its audience. */
import { parse } from 'yaml';
import * as z from 'zod/mini';
import { contentFile } from '../build/content-file.ts';

export const QUESTIONS_FILE = 'content/audience-questions.yaml';

const translated = z.strictObject({ de: z.string(), en: z.string() });

const questionSchema = z.strictObject({
  id: z.string(),
  slide: z.string(),
  /** The step of the slide's demo before which it is asked. */
  step: z.optional(z.string()),
  situation: z.optional(translated),
  question: translated,
  /** An entry of the bank. The bet has none, and its answers are ranges of downtime. */
  picture: z.optional(z.string()),
  /** Default: those of the entry's example. */
  facts: z.optional(z.unknown()),
  /** An answer is right if its `options` are exactly the right ones of the picture question. */
  answers: z.optional(z.array(z.extend(translated, { options: z.array(z.string()) })).check(z.maxLength(4))),
  /** Default: the picture question's result and cause. */
  explanation: z.optional(translated),
  /** With `notes` and the slug of its `lesson`, the build makes the question's slide. */
  notes: z.optional(z.strictObject({ ask: translated, answer: translated })),
  lesson: z.optional(z.string()),
});

export type WrittenQuestion = z.infer<typeof questionSchema>;

export const readQuestions = contentFile(QUESTIONS_FILE, (text) =>
  z.array(questionSchema).parse(parse(text)),
);
