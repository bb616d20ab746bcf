/**
 * The public interface for exercises: the only module that a `checks.ts` imports from outside its own folder.
 * Once released, a name stays available here, wherever its implementation moves.
 */

export {
  parallelUnavailability,
  redundantUnavailability,
  seriesUnavailability,
} from './availability/combine.ts';
export { downtimeIn, periodHours, unavailabilityFromDowntime, yearHours } from './availability/downtime.ts';
export { exact, formatNumber, upToDecimals } from './availability/notation/format-number.ts';
export { durationIn, type TimeUnit } from './availability/notation/time-unit.ts';
export { expectedReadErrors, readErrorProbability, TERABYTE } from './availability/read-errors.ts';
export { availabilityFromRepair } from './availability/repair.ts';
export { requiredMtbf, requiredMttr } from './availability/required.ts';
export { fromAvailability } from './availability/step.ts';
export { assignmentOf } from './course/exam/tasks.ts';
export type { ComputedAnswer, ExerciseCode, World } from './course/exercise/exercise.ts';
export { runningOsds } from './course/exercise/facts/ceph.ts';
export { votes } from './course/exercise/facts/cluster.ts';
export { compressRatio, lineCount } from './course/exercise/facts/datasets.ts';
export { diskBehind, readErrorsOf, versionsOf } from './course/exercise/facts/hosts.ts';
export { lostDataMs, meanOutageMs, outageMs, pastOutages } from './course/exercise/facts/outages.ts';
export { availableBytes, canWidenRaidz, errorCounts, reservedBytes } from './course/exercise/facts/pools.ts';
export { measurePowerCut } from './course/exercise/facts/power-cut.ts';
export { bytesSinceFirstSend } from './course/exercise/facts/snapshots.ts';
export { type Architecture, architectures } from './course/worlds/architectures.ts';
export { presetRun } from './course/worlds/preset-runs.ts';
export type { FaultPreset } from './course/worlds/timeline.ts';
export { COURSE_NAMES, valuesOf } from './my-cluster/lab-check/names.ts';
export { NEARFULL } from './simulator/ceph/fill-limits.ts';
export { downtimeMs, missingRecords } from './simulator/experiments/client-view.ts';
export { ACTIVE_ROUND_MS } from './simulator/ha/live/rounds.ts';
export { localJobs } from './simulator/replication/due.ts';
