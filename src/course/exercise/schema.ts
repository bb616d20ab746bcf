/** The exercise format. `docs/authoring/exercises.md` describes it, and `npm run exercise -- schema` derives the JSON Schema. */

import * as z from 'zod/mini';
import { RELEASE_NAMES, RELEASES } from '#simulator/scenarios/releases.ts';
import { answerUnits } from '../quiz/unit.ts';
import { startSchema } from '../start/schema.ts';
import { drillFields } from './drill-schema.ts';
import { check, checkWith, fields, id, lesson, listById, questionId, script, span } from './schema-parts.ts';
import { textsSchema } from './texts-schema.ts';

const { cluster, seed, workload } = startSchema().shape;

/** The Proxmox VE release. Numbers are accepted too, because YAML reads `8.4` as one. */
const release = z.optional(
  z.pipe(
    z.literal([...RELEASE_NAMES, ...RELEASE_NAMES.map(Number)], `Expected one of ${RELEASES.join(', ')}.`),
    z.transform((written) => RELEASE_NAMES.find((known) => known === String(written))),
  ),
);

const start = fields({ cluster, release, seed, workload, setup: z.optional(script) });

/** The options of a choice, by id. Each value is whether the option is right, or the check that decides it. */
const options = z.record(id, z.union([z.boolean(), check]));

const question = fields({
  id: questionId,
  options: z.optional(options),
  multiple: z.optional(z.boolean()),
  pairs: z.optional(z.array(id).check(z.minLength(2))),
  value: z.optional(z.number()),
  unit: z.optional(z.enum(answerUnits)),
  tolerance: z.optional(z.number().check(z.minimum(0))),
  /** Typical wrong values, by id. */
  errors: z.optional(z.record(id, z.number())),
  /** The name of an answer in `checks.ts`. */
  computed: z.optional(id),
}).check(
  z.refine(
    ({ options, pairs, value, computed }) =>
      [options, pairs, value].filter((one) => one !== undefined).length === 1 || (computed && !pairs),
    'Expected one of options, pairs, value or computed.',
  ),
);

const goals = z.optional(listById(checkWith({ id }).check(z.meta({ id: 'goal' }))));

const pattern = z.string().check(
  z.minLength(1),
  z.maxLength(200),
  z.refine((text) => text.split('*').length <= 4, 'A pattern may have at most three asterisks.'),
);

const timeout = z.optional(span);

export const step = fields({
  id,
  /** The lesson that explains the step's idea at length. */
  lesson: z.optional(lesson),
  /** A script that runs as the step begins, hidden from the learner. */
  setup: z.optional(script),
  solution: z.optional(script),
  goals,
  guards: goals,
  advice: z.optional(listById(checkWith({ id, goal: z.optional(id) }))),
  /** The faults offered as buttons, in script notation. Default: the faults in the solution. */
  buttons: z.optional(z.array(z.string()).check(z.maxLength(20))),
  predict: z.optional(fields({ options, computed: z.optional(id) })),
  questions: z.optional(listById(question)),
  /** Patterns for the terminal lines to highlight; `*` matches any text, and `^` and `$` a line's start and end. */
  show: z.optional(z.array(pattern).check(z.maxLength(20))),
  /** Waiting is the task, so the goals may be reached without doing anything. */
  waiting: z.optional(z.boolean()),
  /** Show the click path only as a hint, because it would give away what the learner must find. */
  hidesPath: z.optional(z.boolean()),
  /**
   * Solution commands that stay in the Shell even in the click path, because their page in the web interface lacks
   * information that a question asks for.
   */
  inShell: z.optional(z.array(z.string()).check(z.maxLength(20))),
  clock: z.optional(z.literal('manual')),
  wait: z.optional(span),
  timeout,
  /** In a demo: a script that shows the outcome once the goals are met. */
  verify: z.optional(script),
  /** In a demo: as `show`, for the rows and log lines of the web interface. Default: `show`. */
  showClicked: z.optional(z.array(pattern).check(z.maxLength(20))),
  /** In a demo: whether the cluster picture or the pool picture is shown during this step. */
  view: z.optional(z.enum(['cluster', 'pool'])),
  /** In a demo: the step changes the cluster, so its goals tell whether it was done by hand. */
  milestone: z.optional(z.boolean()),
  /** In a demo: the measured downtime and data loss are shown with the result. */
  outage: z.optional(z.boolean()),
});

const demonstration = { solution: z.optional(script), goals, timeout };

export const exerciseSchema = fields({
  $schema: z.optional(z.string()),
  format: z.literal('quorate-exercise', "Expected 'format: quorate-exercise'."),
  version: z.literal([1, '1'], 'Expected version 1. A higher version needs a newer Quorate.'),
  id: z
    .string()
    .check(z.regex(/^[a-z][a-z\d.-]{0,62}$/i, 'Expected an id of letters, digits, dots and hyphens.')),
  kind: z.enum(['lab', 'drill', 'demo', 'exam']),
  lesson: z.optional(lesson),
  minutes: z.optional(z.int().check(z.minimum(1))),
  view: z.optional(z.enum(['cluster', 'pool'])),
  needsNewest: z.optional(z.boolean()),
  /** A guided tour: every step shows its full solution, and the help taken is not rated. */
  guided: z.optional(z.boolean()),
  /** The steps of "Build a cluster" that this lab repeats. A learner who has done them sees the text `afterFirstHour`. */
  firstHourSteps: z.optional(z.array(id).check(z.minLength(1))),
  tool: z.optional(z.enum(['arena', 'block-builder'])),
  /** Treat words in braces as literal text rather than as unfilled placeholders. */
  literalBraces: z.optional(z.boolean()),
  start: z.optional(start),
  /** The folders, on any host, with the backups that the task relies on. Losing one of those is harm. */
  backups: z.optional(
    z
      .array(z.string().check(z.regex(/^\/./, 'Expected a folder such as /var/lib/vz/dump.')))
      .check(z.maxLength(20)),
  ),
  /** The revision number. Increase it when a released exercise changes in more than its presentation. */
  revision: z.optional(z.int().check(z.minimum(1))),
  /** The setups of the revisions that are older than those in `labs/released/`. */
  earlierSetups: z.optional(z.record(z.string().check(z.regex(/^\d+$/)), script)),
  /** The step ids in their released order, if that has since changed. Old links refer to steps by position. */
  releasedSteps: z.optional(z.array(id)),
  /** In a demo: the steps that a page, a deck or the print view shows, by the name of the list. */
  lists: z.optional(z.record(id, z.array(id).check(z.minLength(1)))),
  /**
   * In a demo: the points at which a lesson's transcript can begin. Each has the steps that lead to it from the
   * previous one, and the time that the cluster then needs to settle.
   */
  stages: z.optional(z.record(id, fields({ steps: z.array(id), settles: span }))),
  /** Named checks for `@ until` and `@ stop-when`. */
  conditions: z.optional(z.record(id, check)),
  steps: listById(step).check(z.minLength(1)),
  ...drillFields,
  mistake: z.optional(fields({ at: id, ...demonstration, wayBack: fields(demonstration) })),
  texts: z.optional(z.record(z.string().check(z.regex(/^[a-z]{2,3}(-[A-Za-z]+)?$/)), textsSchema)),
});

export type ExerciseFile = z.infer<typeof exerciseSchema>;
export type StepFile = z.infer<typeof step>;
export type QuestionFile = z.infer<typeof question>;
