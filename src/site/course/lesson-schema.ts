/** The schema of a lesson's front matter. Other pages have none of these fields. */
import { z } from 'astro/zod';

const sentence = (what: string) => z.string(`${what} is missing`).min(1, `${what} must not be empty`);

const source = z.strictObject({
  title: sentence('The title of a source'),
  /** The source's URL. Omitted if it has none, such as a man page or a recording. */
  url: z.url('The url of a source must be a full address with https://').optional(),
});

/** One of the talk’s 16 slides, or a range of them. */
const SLIDES = /^([1-9]|1[0-6])(–([2-9]|1[0-6]))?$/;
const SLIDE = 'Slides look like 6 or "1–4"';

const lesson = z.object({
  id: z.string('A lesson needs its id, e.g. L2.1').regex(/^L\d+\.\d+$/, 'A lesson id looks like L2.1'),
  module: z.string('A lesson needs its module, e.g. M2').regex(/^M\d{1,2}$/, 'A module id looks like M2'),
  /** Slide or slides of the talk. */
  slide: z.union([z.number(), z.string()], SLIDE).refine((slide) => SLIDES.test(String(slide)), SLIDE),
  /** The whole lesson in one sentence. */
  summary: sentence('The summary'),
  sources: z.array(source, 'A lesson lists its sources').min(1, 'A lesson names at least one source'),
});

export type LessonFrontMatter = z.infer<typeof lesson>;

/** Starlight drops unknown fields, so these two, which an author might expect, are refused by name. */
const refused = {
  minutes: z.never('Remove minutes: the reading time is estimated').optional(),
  objectives: z.never('Remove objectives: no page shows them').optional(),
};

/** The schema for the docs collection. Every field is optional, because other pages share the collection. */
export const lessonFields = lesson.partial().extend(refused);

/** Returns the lesson's fields, or undefined if the page is not a lesson. */
export function lessonOf(frontMatter: object): LessonFrontMatter | undefined {
  return lesson.safeParse(frontMatter).data;
}

/** A page with any lesson field must have all required ones. Reports each missing field as a build error. */
export function requireWholeLesson(frontMatter: object, context: z.core.$RefinementCtx): void {
  const given = new Map(Object.entries(frontMatter));
  const isLesson = Object.keys(lesson.shape).some((field) => given.get(field) !== undefined);
  if (!isLesson) return;
  for (const { path, message } of lesson.safeParse(frontMatter).error?.issues ?? []) {
    const isMissing = given.get(String(path[0])) === undefined;
    if (isMissing) context.addIssue({ code: 'custom', path, message });
  }
}
