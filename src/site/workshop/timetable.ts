/** Reads and checks the workshop's timetable. */
import { parse } from 'yaml';
import * as z from 'zod/mini';
import { linkedSlide, type SlideInfo } from '#presenter/slides.ts';
import { contentFile } from '../build/content-file.ts';

export const TIMETABLE_FILE = 'content/workshop.yaml';

/** The slide with the day's schedule, which is generated from the timetable. */
const SCHEDULE_SLIDE = 'workshop';

const common = {
  minutes: z.int().check(z.minimum(1)),
  note: z.optional(z.enum(['welcome', 'bet', 'pairs'])),
};

const slotSchema = z.union([
  z.strictObject({
    ...common,
    title: z.record(z.string(), z.string()),
    slides: z.array(z.union([z.string(), z.int()])).check(z.minLength(1)),
  }),
  z.strictObject({ ...common, deck: z.string() }),
  z.strictObject({ ...common, lab: z.string() }),
  z.strictObject({ ...common, drill: z.string() }),
  z.strictObject({ ...common, other: z.enum(['break', 'lunch', 'quiz', 'results']) }),
]);

const planSchema = z.strictObject({ start: z.iso.time({ precision: -1 }), slots: z.array(slotSchema) });

export const readTimetable = contentFile(TIMETABLE_FILE, (text) => planSchema.parse(parse(text)));

export type WrittenSlot = z.infer<typeof slotSchema>;

/** @throws Error that names each slide of the timetable that does not exist and has no successor. */
export function checkTimetableSlides(slots: readonly WrittenSlot[], slides: readonly SlideInfo[]): void {
  const unknown = slots
    .flatMap((slot) => ('slides' in slot ? slot.slides : []))
    .filter((name) => name !== SCHEDULE_SLIDE && !linkedSlide(slides, `slide-${name}`));
  if (unknown.length > 0)
    throw new Error(unknown.map((name) => `${TIMETABLE_FILE}: There is no slide '${name}'.`).join('\n'));
}
