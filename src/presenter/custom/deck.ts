/** The schema of a presenter's custom deck, as saved in the browser and in exported files. */
import * as z from 'zod/mini';
import { LAYOUTS } from '#course/demo/plan.ts';
import { recordedStep, STEPS_MAX } from '#course/demo/recording.ts';
import type { FileProblem } from '#course/files/problem.ts';
import {
  declaredFileKind,
  type FileFormat,
  parseFields,
  readVersioned,
  writeVersioned,
} from '#course/files/versioned.ts';
import { parseStart } from '#course/start/schema.ts';
import type { Start } from '#course/start/start.ts';
import { migrateVersion1 } from './version-1.ts';

export const DECK_FILE: FileFormat = { format: 'quorate-deck', version: 3, bytesMax: 3_000_000 };

export const LIMITS = {
  logoBytes: 300_000,
  imageBytes: 300_000,
  images: 50,
  slides: 100,
  demos: 5,
  name: 60,
  title: 100,
  subtitle: 200,
  alt: 300,
  body: 5000,
  notes: 5000,
  /** The key of a picture question holds the facts of its case. */
  key: 5000,
  seconds: 7200,
} as const;

const text = (max: number) => z.string().check(z.maxLength(max));
const seconds = z.int().check(z.gte(0), z.lte(LIMITS.seconds));
/** A slide's id, which is also the id of its DOM element. */
const id = z.string().check(z.regex(/^slide-[a-z0-9-]{1,30}$/));
const commonFields = { id, seconds, notes: text(LIMITS.notes) };

/** The steps and layouts to use on the slide with the course's live demo. */
const demoPlan = z.object({
  steps: z.optional(z.array(text(64)).check(z.minLength(1), z.maxLength(STEPS_MAX))),
  layouts: z.optional(z.record(text(64), z.enum(LAYOUTS))),
});

const exerciseTarget = z.discriminatedUnion('kind', [
  /** A built-in lab. `page` is its path below the language root. */
  z.object({
    kind: z.literal('lab'),
    page: z.string().check(z.regex(/^(?:labs\/)?[a-z\d][a-z\d.-]{0,63}$/)),
  }),
  z.object({ kind: z.literal('drill'), case: z.int().check(z.gte(100_000), z.lte(999_999)) }),
  /** A custom exercise. `file` is the content of its exercise file. */
  z.object({
    kind: z.literal('own'),
    file: text(1_000_000).check(z.refine((file) => declaredFileKind(file) === 'exercise')),
  }),
]);

/** The presenter's words on a built-in slide, by the keys of `textPlacesOf`. */
const wording = z.record(text(20), text(LIMITS.body));

const slide = z.discriminatedUnion('kind', [
  // A built-in slide. Without `notes`, it keeps its built-in speaker notes.
  z.object({
    ...commonFields,
    kind: z.literal('course'),
    notes: z.optional(commonFields.notes),
    reveal: z.boolean(),
    demo: z.optional(demoPlan),
    wording: z.optional(wording),
  }),
  z.object({
    ...commonFields,
    kind: z.literal('text'),
    title: text(LIMITS.title),
    body: text(LIMITS.body),
    reveal: z.boolean(),
  }),
  z.object({
    ...commonFields,
    kind: z.literal('title'),
    title: text(LIMITS.title),
    subtitle: text(LIMITS.subtitle),
    speaker: text(LIMITS.title),
    date: text(LIMITS.title),
  }),
  // The slide shows its planned time as the time for the exercise.
  z.object({
    ...commonFields,
    kind: z.literal('exercise'),
    title: text(LIMITS.title),
    body: text(LIMITS.body),
    exercise: exerciseTarget,
  }),
  z.object({ ...commonFields, kind: z.literal('question'), key: text(LIMITS.key) }),
  z.object({
    ...commonFields,
    kind: z.literal('demo'),
    title: text(LIMITS.title),
    start: z.custom<Start>((start) => parseStart(start).ok),
    hosts: z.array(text(64)).check(z.maxLength(32)),
    steps: z.array(recordedStep).check(z.minLength(1), z.maxLength(STEPS_MAX)),
  }),
]);

export const IMAGE_TYPES = ['image/png', 'image/jpeg', 'image/webp', 'image/svg+xml'];

const dataUrl = (bytes: number) =>
  text(Math.ceil(bytes * 1.4)).check(z.regex(/^data:image\/(?:png|jpeg|webp|svg\+xml);base64,[\w+/=]+$/));

/** The name by which Markdown refers to an uploaded file: `Netzplan Büro.PNG` is `netzplan-büro`. */
export function imageName(fileName: string): string {
  const words = fileName
    .normalize('NFC')
    .toLowerCase()
    .replace(/\.(?:png|jpe?g|webp|svg)$/, '')
    .match(/[\p{L}\p{N}]+/gu);
  return words?.join('-') ?? 'image';
}

const image = z.object({
  name: z.string().check(
    z.normalize('NFC'),
    z.maxLength(40),
    z.refine((name) => imageName(name) === name),
  ),
  alt: text(LIMITS.alt),
  data: dataUrl(LIMITS.imageBytes),
});

const isUnique = (values: readonly string[]) => new Set(values).size === values.length;

const schema = z.object({
  name: z.optional(text(LIMITS.name)),
  slides: z.array(slide).check(
    z.maxLength(LIMITS.slides),
    z.refine((slides) => isUnique(slides.map((one) => one.id))),
  ),
  logo: z.optional(dataUrl(LIMITS.logoBytes)),
  accent: z.optional(z.string().check(z.regex(/^#[\da-f]{6}$/i))),
  footer: z.optional(text(LIMITS.body)),
  images: z.optional(
    z.array(image).check(
      z.maxLength(LIMITS.images),
      z.refine((images) => isUnique(images.map(({ name }) => name))),
    ),
  ),
});

export type CustomDeck = z.infer<typeof schema>;
export type DeckSlide = z.infer<typeof slide>;
export type SlideOf<Kind extends DeckSlide['kind']> = Extract<DeckSlide, { kind: Kind }>;
export type Wording = z.infer<typeof wording>;
export type DeckImage = z.infer<typeof image>;
export type ExerciseTarget = z.infer<typeof exerciseTarget>;

export const EMPTY_DECK: CustomDeck = { slides: [] };

export const serializeDeck = (deck: CustomDeck): string => writeVersioned(DECK_FILE, deck);

export function parseDeck(json: string): CustomDeck | FileProblem {
  const read = readVersioned(json, DECK_FILE);
  if ('problem' in read) return read;
  const deck = parseFields(schema, read.version === 1 ? migrateVersion1(read.data) : read.data);
  if ('problem' in deck) return deck;
  const demos = deck.slides.filter(({ kind }) => kind === 'demo');
  return demos.length > LIMITS.demos ? { problem: 'over-limit', field: 'demos', limit: LIMITS.demos } : deck;
}

/** Whether the deck's file can be imported again. */
export function isWithinLimits(deck: CustomDeck): boolean {
  const json = serializeDeck(deck);
  return new Blob([json]).size <= DECK_FILE.bytesMax && 'slides' in parseDeck(json);
}
