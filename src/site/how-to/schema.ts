/** The front matter of a how-to guide. */
import { z } from 'astro/zod';

export const GUIDE_GROUPS = ['first-aid', 'storage', 'nodes', 'guests'] as const;
const URGENCIES = ['outage', 'risk'] as const;

/** A message as Proxmox VE prints it, and its cause in a sentence. */
const message = z.strictObject(
  {
    text: z.string(),
    cause: z.string().optional(),
    /** The runs of the matrix that have this cause, as `VARIANT` or `GUIDE/VARIANT`. */
    cases: z.array(z.string()).default([]),
    /** The part of the cause that none of them has. */
    unplayed: z.string().optional(),
  },
  { error: ({ code }) => (code === 'invalid_type' ? 'Write a message as { text: …, cause: … }' : undefined) },
);

const guide = z.strictObject({
  group: z.enum(GUIDE_GROUPS),
  /** The sort position within its group. */
  order: z.int(),
  /** What the reader sees or wants, for the index. Default: the title. */
  situation: z.string().optional(),
  /** Lists the guide at the top of the index: guests are down, or the next failure would take them down. */
  urgency: z.enum(URGENCIES).optional(),
  /** How long the guide takes and what downtime it causes, for the line under the title. */
  time: z.string().optional(),
  downtime: z.string().optional(),
  /** Claims that the guide was followed on the real programs, and says on which cluster and with which stand-ins. */
  followed: z.string().optional(),
  /** The messages that Proxmox VE prints in this situation. Search finds the guide by them. */
  messages: z.array(message).default([]),
  /** Other ways to say the task or its symptom, for search. */
  terms: z.array(z.string()).min(3, 'A guide lists at least three search terms'),
  /** The arguments of the `<HandOn>` below the guide. */
  handOn: z.strictObject({ chapter: z.string(), search: z.string() }).optional(),
  sources: z
    .array(z.strictObject({ title: z.string(), url: z.url() }))
    .min(1, 'A guide names at least one source'),
});

export type GuideFrontMatter = z.infer<typeof guide>;

export const guideFields = z.object({ guide: guide.optional() });
