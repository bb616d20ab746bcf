/** The exercise format. `docs/authoring/exercises.md` describes it, and `npm run exercise -- schema` derives the JSON Schema. */

import { z } from 'zod';
import { RELEASES } from '../../simulator/scenarios/releases.ts';
import { answerUnits } from '../quiz/unit.ts';
import { startSchema } from '../start/schema.ts';
import { drillFields } from './drill-schema.ts';
import { check, checkWith, fields, id, lesson, listById, questionId, script, span } from './schema-parts.ts';
import { textsSchema } from './texts-schema.ts';

const { cluster, seed, workload } = startSchema().shape;

/** YAML reads `8.4` as a number. */
const release = z
  .literal([...RELEASES, ...RELEASES.map(Number)], `Expected one of ${RELEASES.join(', ')}.`)
  .transform((written) => RELEASES.find((known) => known === String(written)))
  .optional();

const start = fields({ cluster, release, seed, workload, setup: script.optional() });

/** By id: whether the option is right, or the check that decides it. */
const options = z.record(id, z.union([z.boolean(), check]));

const question = fields({
  id: questionId,
  options: options.optional(),
  multiple: z.boolean().optional(),
  pairs: z.array(id).min(2).optional(),
  value: z.number().optional(),
  unit: z.enum(answerUnits).optional(),
  tolerance: z.number().min(0).optional(),
  /** Typical wrong values, by id. */
  errors: z.record(id, z.number()).optional(),
  /** The name of an answer in `checks.ts`. */
  computed: id.optional(),
}).refine(
  ({ options, pairs, value, computed }) =>
    [options, pairs, value].filter((one) => one !== undefined).length === 1 || (computed && !pairs),
  'Expected one of options, pairs, value or computed.',
);

const goals = listById(checkWith({ id }).meta({ id: 'goal' })).optional();

const pattern = z
  .string()
  .min(1)
  .max(200)
  .refine((text) => text.split('*').length <= 4, 'A pattern may have at most three asterisks.');

const timeout = span.optional();

const step = fields({
  id,
  /** The lesson that explains the step's idea at length. */
  lesson: lesson.optional(),
  /** A script that runs as the step begins, hidden from the learner. */
  setup: script.optional(),
  solution: script.optional(),
  goals,
  guards: goals,
  advice: listById(checkWith({ id, goal: id.optional() })).optional(),
  /** Faults as a script writes them. Default: those of the solution. */
  buttons: z.array(z.string()).max(20).optional(),
  predict: fields({ options, computed: id.optional() }).optional(),
  questions: listById(question).optional(),
  /** Parts of the terminal lines that the step is about; `*` stands for any text, `^` and `$` for a line's ends. */
  show: z.array(pattern).max(20).optional(),
  /** Waiting is the task, so the goals may be reached without doing anything. */
  waiting: z.boolean().optional(),
  /** Show the click path only as a hint, because it would give away what the learner must find. */
  hidesPath: z.boolean().optional(),
  /** Commands of the solution whose page lacks what a question asks for. The click path leaves them in the Shell. */
  inShell: z.array(z.string()).max(20).optional(),
  clock: z.literal('manual').optional(),
  wait: span.optional(),
  timeout,
  /** In a demo: a script that shows the outcome once the goals are met. */
  verify: script.optional(),
  /** In a demo: as `show`, for the rows and log lines of the web interface. Default: `show`. */
  showClicked: z.array(pattern).max(20).optional(),
  /** In a demo: the picture during this step. */
  view: z.enum(['cluster', 'pool']).optional(),
  /** In a demo: the step changes the cluster, so its goals tell whether it was done by hand. */
  milestone: z.boolean().optional(),
  /** In a demo: the measured downtime and data loss are shown with the result. */
  outage: z.boolean().optional(),
});

const demonstration = { solution: script.optional(), goals, timeout };

export const exerciseSchema = fields({
  $schema: z.string().optional(),
  format: z.literal('quorate-exercise', "Expected 'format: quorate-exercise'."),
  version: z.literal([1, '1'], 'Expected version 1. A higher version needs a newer Quorate.'),
  id: z.string().regex(/^[a-z][a-z\d.-]{0,62}$/i, 'Expected an id of letters, digits, dots and hyphens.'),
  kind: z.enum(['lab', 'drill', 'demo', 'exam']),
  lesson: lesson.optional(),
  minutes: z.int().min(1).optional(),
  view: z.enum(['cluster', 'pool']).optional(),
  needsNewest: z.boolean().optional(),
  /** A guided tour: every step shows its full solution, and the help taken is not rated. */
  guided: z.boolean().optional(),
  tool: z.enum(['arena', 'block-builder']).optional(),
  /** Treat words in braces as literal text rather than as unfilled placeholders. */
  literalBraces: z.boolean().optional(),
  start: start.optional(),
  /** Raised when a released exercise changes in more than its presentation. */
  revision: z.int().min(1).optional(),
  /** The setups of the revisions that are older than those in `labs/released/`. */
  earlierSetups: z.record(z.string().regex(/^\d+$/), script).optional(),
  /** The order of the steps when positions were stored, if it has changed since. */
  releasedSteps: z.array(id).optional(),
  /** Named checks for `@ until` and `@ stop-when`. */
  conditions: z.record(id, check).optional(),
  steps: listById(step).min(1),
  ...drillFields,
  mistake: fields({ at: id, ...demonstration, wayBack: fields(demonstration) }).optional(),
  texts: z.record(z.string().regex(/^[a-z]{2,3}(-[A-Za-z]+)?$/), textsSchema).optional(),
});

export type ExerciseFile = z.infer<typeof exerciseSchema>;
export type StepFile = z.infer<typeof step>;
export type QuestionFile = z.infer<typeof question>;
