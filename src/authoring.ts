/**
 * The public interface for exercises: the only module that a `checks.ts` imports from outside its own folder.
 * It has what the exercises and the manual use. Re-export a further function here when an exercise needs it.
 */

// The types of what a `checks.ts` exports, and the declaration of a named check.

export { type CheckDefinition, defineCheck } from '#course/exercise/checks/define.ts';
export type { ComputedAnswer, ExerciseCode, Values, World } from '#course/exercise/exercise.ts';
export type { Lang } from '#i18n/language.ts';

// Facts: functions that read the World, for `checks` and `answers`.

export { runningOsds } from '#course/exercise/facts/ceph.ts';
export {
  isOff,
  isQuorate,
  isReplicated,
  isUp,
  votes,
} from '#course/exercise/facts/cluster.ts';
export {
  compressRatio,
  lineCount,
} from '#course/exercise/facts/datasets.ts';
export { diskBehind, readErrorsOf, versionsOf } from '#course/exercise/facts/hosts.ts';
export {
  lostDataMs,
  meanOutageMs,
  outageMs,
  pastOutages,
} from '#course/exercise/facts/outages.ts';
export {
  availableBytes,
  canWidenRaidz,
  errorCounts,
  isReadOnly,
  reservedBytes,
} from '#course/exercise/facts/pools.ts';
export { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
export { bytesSinceFirstSend } from '#course/exercise/facts/snapshots.ts';
export { downtimeMs, missingRecords } from '#simulator/experiments/client-view.ts';
export { localJobs } from '#simulator/replication/due.ts';

// Constants of the simulated programs.

export { NEARFULL } from '#simulator/ceph/fill-limits.ts';
export { ACTIVE_ROUND_MS } from '#simulator/ha/live/rounds.ts';

// Availability formulas, for `results`.

export {
  parallelUnavailability,
  redundantUnavailability,
  seriesUnavailability,
} from '#availability/combine.ts';
export { downtimeIn, periodHours, unavailabilityFromDowntime, yearHours } from '#availability/downtime.ts';
export { expectedReadErrors, readErrorProbability, TERABYTE } from '#availability/read-errors.ts';
export { availabilityFromRepair } from '#availability/repair.ts';
export { requiredMtbf, requiredMttr } from '#availability/required.ts';
export { fromAvailability } from '#availability/step.ts';

// Numbers and durations in the reader's notation.

export { exact, formatNumber, upToDecimals } from '#availability/notation/format-number.ts';
export { durationIn, type TimeUnit } from '#availability/notation/time-unit.ts';

// The three architectures under the same faults, and the rules for sizing them.

export { REPLICATION_MINUTES } from '#course/models/architecture/mean-times.ts';
export { healableTb, mirrorsTb } from '#course/models/cluster-planner/disks.ts';
export { ASSUMPTIONS } from '#course/models/cluster-planner/needs.ts';
export { type Architecture, architectures } from '#course/three-architectures/architectures.ts';
export { presetRun } from '#course/three-architectures/preset-runs.ts';
export type { FaultPreset } from '#course/three-architectures/timeline.ts';

// The `values` of the exam and of the lab on the learner's own hardware.

export { assignmentOf } from '#course/exam/tasks.ts';
export { COURSE_NAMES, valuesOf } from '#my-cluster/lab-check/names.ts';
