/** The fields that make an exercise a ticket with several causes. `docs/authoring/drills.md` describes them. */
import { z } from 'zod';
import { check, checkWith, fields, id, lesson, listById, script } from './schema-parts.ts';
import { CAUSES_MAX, TICKETS_MAX } from './ticket-limits.ts';

const role = z.enum(['a', 'b', 'c']);

/** The healthy cluster that a drill breaks. */
const layout = fields({
  nodes: z.literal([2, 3], 'Expected 2 or 3.'),
  /** The third node is installed but is not a cluster member. */
  hasOutsider: z.boolean().optional(),
  /** `host`: the QDevice's host exists, without any setup. */
  qdevice: z.enum(['host', 'active']).optional(),
  hasSingleLink: z.boolean().optional(),
  hasZfsRoot: z.boolean().optional(),
  /** Size of the data disks. Default: 960. */
  diskGb: z.int().min(100).max(30_000).optional(),
  /** Default: `mirror {disk1} {disk2}`. */
  vdevs: z.string().max(200).optional(),
  /** Applies to `{vm}`, which runs on `{a}`. */
  isReplicated: z.boolean().optional(),
  hasHa: z.boolean().optional(),
  /** Where `{vm2}` runs, if there is one. */
  secondGuestOn: role.optional(),
});

/** A harm with the id of a standard harm replaces it. */
const harms = listById(checkWith({ id, losesData: z.boolean().optional() }).meta({ id: 'harm' })).optional();

const variant = fields({
  id,
  /** The lesson to reread. */
  lesson: lesson.optional(),
  /** The how-to guide for this kind of repair. */
  howTo: id.optional(),
  /** Differences from the ticket's layout. */
  layout: layout.partial().optional(),
  /** Breaks the cluster. */
  setup: script.optional(),
  /** A node that cannot be switched on again. */
  deadNode: role.optional(),
  /**
   * `run`: a command with any answers that it needs. `shows`: a text that it prints. `inShell`: the web interface
   * does not show that text.
   */
  clues: z
    .array(fields({ run: script, shows: z.string().min(1).max(1000), inShell: z.boolean().optional() }))
    .min(1)
    .max(10),
  /** Replace the ticket's goals of the same id. */
  goals: listById(checkWith({ id })).optional(),
  harms,
  /** True while a part of the cause is left, even if the goals are met. */
  remains: z.array(check).max(20).optional(),
  solution: script,
  /** Harms that no fix can avoid. They are not held against the learner. */
  unavoidable: z.array(id).optional(),
  /** The tempting fix and the harm that it does. */
  trap: fields({ script, harm: id }),
});

export const drillFields = {
  /** The ticket's position. Case numbers encode it together with the variant's position. */
  position: z.int().min(1).max(TICKETS_MAX).optional(),
  layout: layout.optional(),
  harms,
  variants: listById(variant, CAUSES_MAX).min(1).optional(),
};

export type Layout = Readonly<z.infer<typeof layout>>;
export type NodeRole = z.infer<typeof role>;
