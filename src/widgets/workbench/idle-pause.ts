/**
 * Pauses the simulation clock on an unattended page. A run is replayed when it is reopened or graded, so a long idle
 * time would make it slow to reopen and exceed the grader's limits on simulated time and shell work.
 */
import { SHELL_STEPS_MAX, SHELL_UNITS_MAX } from '#course/run/limits.ts';
import { onLearnerInput } from './scene/inputs.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

/** The simulated time without input after which the clock is paused. */
export const IDLE_MS = 30 * 60_000;
/**
 * The simulated time budgeted for a graded run. The grader can replay about 45 hours of an idle cluster with HA; the
 * difference is headroom for busier clusters.
 */
const GRADED_RUN_MS_MAX = 20 * 3_600_000;
/**
 * The fraction of a grading limit's remainder that one idle period may use, so that repeated breaks do not exhaust
 * the limit.
 */
const IDLE_FRACTION = 1 / 20;
/**
 * The fraction of the whole grading limit that an idle period may always use, so that a command still has time to
 * take effect close to the limit.
 */
const IDLE_FRACTION_MIN = 1 / 1000;

const expectedWaits = new WeakMap<ClusterScene, { readonly generation: number; readonly untilMs: number }>();

/**
 * Declares that an exercise step needs the clock to run until `untilMs`, so that this wait does not count as idle
 * time.
 */
export function expectWait(scene: ClusterScene, untilMs: number): void {
  expectedWaits.set(scene, { generation: scene.generation.peek(), untilMs });
}

function isInExpectedWait(scene: ClusterScene): boolean {
  const wait = expectedWaits.get(scene);
  return wait?.generation === scene.generation.peek() && scene.nowMs.peek() <= wait.untilMs;
}

const exceedsIdleBudget = (before: number, now: number, limit: number) =>
  now - before >= Math.max((limit - before) * IDLE_FRACTION, limit * IDLE_FRACTION_MIN);

/**
 * Pauses the scene's clock whenever the learner has been idle for too long. Set `isGraded` if the run must also stay
 * within the grader's replay limits. Returns a function that stops watching.
 */
export function pauseWhenIdle(scene: ClusterScene, isGraded = false): () => void {
  const usage = () => ({
    ms: scene.nowMs.peek() - scene.startMs.peek(),
    ...scene.shellWork,
    generation: scene.generation.peek(),
  });
  let usageAtIdleStart = usage();
  const restart = () => {
    usageAtIdleStart = usage();
  };
  const shouldPause = (now: typeof usageAtIdleStart) => {
    const isIdleTooLong =
      now.ms - usageAtIdleStart.ms >= IDLE_MS ||
      (isGraded && exceedsIdleBudget(usageAtIdleStart.ms, now.ms, GRADED_RUN_MS_MAX));
    const exceedsShellBudget =
      exceedsIdleBudget(usageAtIdleStart.steps, now.steps, SHELL_STEPS_MAX) ||
      exceedsIdleBudget(usageAtIdleStart.units, now.units, SHELL_UNITS_MAX);
    return (isIdleTooLong && !isInExpectedWait(scene)) || (isGraded && exceedsShellBudget);
  };
  const stops = [
    onLearnerInput(scene, restart),
    scene.pace.subscribe(restart),
    scene.nowMs.subscribe(() => {
      const now = usage();
      const pace = scene.pace.peek();
      const isRunning =
        pace !== 'paused' && pace !== 'event' && !scene.isInPast.peek() && !scene.isLed.peek();
      if (!isRunning || now.generation !== usageAtIdleStart.generation) restart();
      else if (shouldPause(now)) scene.pauseUntilInput();
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
