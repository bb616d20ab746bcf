/** An exam attempt as the saved progress holds it. */
import * as z from 'zod/mini';
import type { Answer } from '../quiz/grade.ts';
import { answerSchema } from '../quiz/saved-round.ts';

const amount = z.number().check(z.gte(0), z.lte(8.64e15));
const keys = z.readonly(z.array(z.string()).check(z.maxLength(200)));

const practicalResult = z.object({
  finishedAt: amount,
  met: keys,
  measured: z.optional(z.object({ downtimeS: amount, lostS: amount })),
  isRight: z.object({ downtimeS: z.boolean(), lostS: z.boolean() }),
  times: z.optional(z.object({ lostFromS: amount, cutS: amount, startedS: amount, backS: amount })),
  mistakes: z.optional(z.object({ downtimeS: z.optional(z.string()), lostS: z.optional(z.string()) })),
});

const verdict = { isSolved: z.boolean(), isHarmless: z.boolean() };

/** Revision of the exercise that the run belongs to. */
const revision = z.optional(z.int().check(z.gte(1)));

const incident = z.object({
  drill: z.string(),
  /** Seeds the names used in the case. */
  variant: z.int().check(z.gte(0)),
  revision,
  /** The saved simulation run. It is kept until the learner leaves the debrief. */
  run: z.optional(z.string()),
  /** Set when the ticket is closed, before the learner names the cause. */
  verdict: z.optional(z.object(verdict)),
  result: z.optional(
    z.object({ ...verdict, isCauseRight: z.boolean(), answer: z.string(), finishedAt: amount }),
  ),
});

export const attemptSchema = z.object({
  /**
   * The version of the exam rules under which the attempt began. Version 1 has no incidents and carries nothing over
   * between submissions.
   */
  version: z.literal([1, 2]),
  startedAt: amount,
  seed: z.int(),
  /** Question keys, which fix the revision and variant that each answer refers to. */
  questions: keys,
  answers: z.record(
    z.string(),
    z.custom<Answer>((value) => answerSchema.safeParse(value).success),
  ),
  flagged: keys,
  /** Index of the question that is shown. */
  at: z.int().check(z.gte(0)),
  /** The timer of the exam part in progress. Absent between parts. */
  clock: z.optional(z.object({ limitMs: amount, usedMs: amount, tickAt: amount })),
  /** `isPassed` serves the import, which does not know the pass rules. Attempts up to 1.1.0 lack it. */
  written: z.optional(z.object({ finishedAt: amount, missed: keys, isPassed: z.optional(z.boolean()) })),
  practical: z.optional(
    z.object({
      seed: z.int().check(z.gte(0)),
      revision,
      /**
       * The saved simulation run. It is kept after submission while a task can be repeated, so that the learner can
       * continue.
       */
      run: z.optional(z.string()),
      /** End time, in seconds since 1970, of the latest failover whose figures a result has revealed. */
      revealedUntilS: z.optional(amount),
      reports: z.object({ downtimeS: z.string(), lostS: z.string() }),
      /** Result of the cluster build: its tasks and measurements. */
      result: z.optional(practicalResult),
      /** The previous result that the learner is improving on. Passed items stay passed. */
      earlier: z.optional(practicalResult),
      /** How often the build was reopened or begun again. */
      repeats: z.optional(z.int().check(z.gte(0))),
      /** The troubleshooting incidents in the order in which they were drawn, including failed ones. */
      incidents: z.optional(z.readonly(z.array(incident))),
    }),
  ),
  /** The learner's name for the certificate. */
  name: z.optional(z.string()),
});

export type Attempt = Readonly<z.infer<typeof attemptSchema>>;
