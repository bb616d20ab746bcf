/** The fields that make an exercise a ticket with several causes. `docs/authoring/drills.md` describes them. */
import * as z from 'zod/mini';
import { check, checkWith, fields, id, lesson, listById, script } from './schema-parts.ts';
import { CAUSES_MAX, TICKETS_MAX } from './ticket-limits.ts';

const role = z.enum(['a', 'b', 'c']);

/** The healthy cluster that a drill breaks. */
export const layout = fields({
  nodes: z.literal([2, 3], 'Expected 2 or 3.'),
  /** The third node is installed but is not a cluster member. */
  hasOutsider: z.optional(z.boolean()),
  /** Adds a QDevice: fully configured (`active`), or only its host without any setup (`host`). */
  qdevice: z.optional(z.enum(['host', 'active'])),
  hasSingleLink: z.optional(z.boolean()),
  hasZfsRoot: z.optional(z.boolean()),
  /** Size of the data disks. Default: 960. */
  diskGb: z.optional(z.int().check(z.minimum(100), z.maximum(30_000))),
  /** The pool's vdevs, as for `zpool create`. Default: `mirror {disk1} {disk2}`. */
  vdevs: z.optional(z.string().check(z.maxLength(200))),
  /** Whether the guest `{vm}`, which runs on node `{a}`, is replicated. `hasHa` applies to the same guest. */
  isReplicated: z.optional(z.boolean()),
  hasHa: z.optional(z.boolean()),
  /** Where `{vm2}` runs, if there is one. */
  secondGuestOn: z.optional(role),
});

/** Checks for damage that the learner may cause. One with the id of a standard harm replaces that harm. */
const harms = z.optional(
  listById(checkWith({ id, losesData: z.optional(z.boolean()) }).check(z.meta({ id: 'harm' }))),
);

export const variant = fields({
  id,
  /** The lesson to reread. */
  lesson: z.optional(lesson),
  /** The how-to guide for this kind of repair. */
  howTo: z.optional(id),
  /** Differences from the ticket's layout. */
  layout: z.optional(z.partial(layout)),
  /** The script that breaks the cluster. */
  setup: z.optional(script),
  /** A node that cannot be switched on again. */
  deadNode: z.optional(role),
  /**
   * The clues that point to the cause. `run` is a command with any answers that it needs, and `shows` a text that it
   * prints. `inShell` means that the web interface does not show that text.
   */
  clues: z
    .array(
      fields({
        run: script,
        shows: z.string().check(z.minLength(1), z.maxLength(1000)),
        inShell: z.optional(z.boolean()),
      }),
    )
    .check(z.minLength(1), z.maxLength(10)),
  /** Goals that replace the ticket's goals of the same id. */
  goals: z.optional(listById(checkWith({ id }))),
  harms,
  /** Checks that are true while a part of the cause is left, even if the goals are met. */
  remains: z.optional(z.array(check).check(z.maxLength(20))),
  solution: script,
  /** Harms that no fix can avoid. They are not held against the learner. */
  unavoidable: z.optional(z.array(id)),
  /** The tempting fix and the harm that it does. */
  trap: fields({ script, harm: id }),
});

export const drillFields = {
  /** The ticket's position. Case numbers encode it together with the variant's position. */
  position: z.optional(z.int().check(z.minimum(1), z.maximum(TICKETS_MAX))),
  layout: z.optional(layout),
  harms,
  variants: z.optional(listById(variant, CAUSES_MAX).check(z.minLength(1))),
};

export type Layout = Readonly<z.infer<typeof layout>>;
export type NodeRole = z.infer<typeof role>;
