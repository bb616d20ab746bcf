/** A presenter's own deck: its format, as saved in the browser and in a file. */
import * as z from 'zod/mini';
import { LAYOUTS } from '../../course/demo/plan.ts';
import { recordedStep, STEPS_MAX } from '../../course/demo/recording.ts';
import { parseJson } from '../../course/parse-json.ts';
import { parseStart } from '../../course/start/schema.ts';
import type { Start } from '../../course/start/start.ts';

const FORMAT = 'quorate-deck';
const VERSION = 1;

export const LIMITS = {
  fileBytes: 2_000_000,
  logoBytes: 300_000,
  slides: 100,
  demos: 5,
  title: 100,
  body: 1000,
  notes: 5000,
  seconds: 7200,
} as const;

const text = (max: number) => z.string().check(z.maxLength(max));
const seconds = z.int().check(z.gte(0), z.lte(LIMITS.seconds));
/** Also the id of the slide's element. */
const id = z.string().check(z.regex(/^slide-[a-z0-9-]{1,30}$/));
const own = { id, seconds, notes: text(LIMITS.notes) };

/** How the slide with the course's live demo shows it. */
const demoPlan = z.object({
  steps: z.optional(z.array(text(64)).check(z.minLength(1), z.maxLength(STEPS_MAX))),
  layouts: z.optional(z.record(text(64), z.enum(LAYOUTS))),
});

const slide = z.discriminatedUnion('kind', [
  // Without `notes`, the slide keeps those of the course.
  z.object({
    ...own,
    kind: z.literal('course'),
    notes: z.optional(own.notes),
    reveal: z.boolean(),
    demo: z.optional(demoPlan),
  }),
  z.object({
    ...own,
    kind: z.literal('text'),
    title: text(LIMITS.title),
    body: text(LIMITS.body),
    reveal: z.boolean(),
  }),
  z.object({ ...own, kind: z.literal('question'), key: text(30) }),
  z.object({
    ...own,
    kind: z.literal('demo'),
    title: text(LIMITS.title),
    start: z.custom<Start>((start) => parseStart(start).ok),
    hosts: z.array(text(64)).check(z.maxLength(32)),
    steps: z.array(recordedStep).check(z.minLength(1), z.maxLength(STEPS_MAX)),
  }),
]);

export const LOGO_TYPES = ['image/png', 'image/jpeg', 'image/webp', 'image/svg+xml'];

const schema = z.object({
  logo: z.optional(
    text(Math.ceil(LIMITS.logoBytes * 1.4)).check(
      z.regex(/^data:image\/(?:png|jpeg|webp|svg\+xml);base64,[\w+/=]+$/),
    ),
  ),
  slides: z.array(slide).check(
    z.maxLength(LIMITS.slides),
    z.refine((slides) => new Set(slides.map((one) => one.id)).size === slides.length),
  ),
});

const header = z.object({ format: z.literal(FORMAT), version: z.int().check(z.gte(1)) });

export type OwnDeck = z.infer<typeof schema>;
export type DeckSlide = z.infer<typeof slide>;
export type SlideOf<Kind extends DeckSlide['kind']> = Extract<DeckSlide, { kind: Kind }>;

type Limit = 'slides' | 'demos' | 'steps' | 'logo' | 'characters' | 'items' | 'seconds' | 'number';

export interface DeckProblem {
  readonly problem: 'too-large' | 'not-json' | 'not-a-deck' | 'newer' | 'invalid' | `limit-${Limit}`;
  /** The invalid field, such as `slides.2.title`. */
  readonly field?: string;
  /** The maximum that it exceeds. */
  readonly limit?: number;
}

export const EMPTY_DECK: OwnDeck = { slides: [] };

export function serializeDeck(deck: OwnDeck): string {
  return JSON.stringify({ format: FORMAT, version: VERSION, ...deck });
}

function problemOf(issue: z.core.$ZodIssue | undefined): DeckProblem {
  const field = issue?.path.join('.');
  if (issue?.code !== 'too_big') return { problem: 'invalid', field };
  const name = issue.path.at(-1);
  const limit = Number(issue.maximum);
  if (name === 'logo') return { problem: 'limit-logo', field, limit: LIMITS.logoBytes / 1000 };
  if (name === 'slides' || name === 'steps' || name === 'seconds')
    return { problem: `limit-${name}`, field, limit };
  if (issue.origin === 'string') return { problem: 'limit-characters', field, limit };
  return { problem: issue.origin === 'array' ? 'limit-items' : 'limit-number', field, limit };
}

export function parseDeck(json: string): OwnDeck | DeckProblem {
  if (json.length > LIMITS.fileBytes) return { problem: 'too-large' };
  const data = parseJson(json.trim());
  if (data === null) return { problem: 'not-json' };
  const version = header.safeParse(data).data?.version;
  if (version === undefined) return { problem: 'not-a-deck' };
  if (version > VERSION) return { problem: 'newer' };
  const parsed = schema.safeParse(data);
  if (!parsed.success) return problemOf(parsed.error.issues[0]);
  const demos = parsed.data.slides.filter(({ kind }) => kind === 'demo');
  return demos.length > LIMITS.demos ? { problem: 'limit-demos', limit: LIMITS.demos } : parsed.data;
}
