/** Stops the clock of a forgotten page, whose run would become slow to open and too long to grade. */
import { SHELL_STEPS_MAX, SHELL_UNITS_MAX } from '../../course/run/limits.ts';
import { onLearnerInput } from './scene/inputs.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

export const IDLE_MS = 30 * 60_000;
/** The grader replays about 45 hours of an idle cluster with HA. The difference is headroom for busier clusters. */
const GRADED_MS = 20 * 3_600_000;
/** One idle period may use this share of the remaining grading limit, so that repeated breaks do not exhaust it. */
const BREAK_SHARE = 1 / 20;
/** Close to a limit, a command must still get the time to take effect. */
const BREAK_SHARE_MIN = 1 / 1000;

const awaited = new WeakMap<ClusterScene, { readonly generation: number; readonly untilMs: number }>();

/** A step needs the clock until then, so that time does not count as idle. */
export function expectWait(scene: ClusterScene, untilMs: number): void {
  awaited.set(scene, { generation: scene.generation.peek(), untilMs });
}

function isAwaited(scene: ClusterScene): boolean {
  const wait = awaited.get(scene);
  return wait?.generation === scene.generation.peek() && scene.nowMs.peek() <= wait.untilMs;
}

const isOverShare = (before: number, now: number, limit: number) =>
  now - before >= Math.max((limit - before) * BREAK_SHARE, limit * BREAK_SHARE_MIN);

/** `isGraded`: the run will be replayed within the grader's limits. Returns a function that stops watching. */
export function pauseWhenIdle(scene: ClusterScene, isGraded = false): () => void {
  const usage = () => ({
    ms: scene.nowMs.peek() - scene.startMs.peek(),
    ...scene.shellWork,
    generation: scene.generation.peek(),
  });
  let since = usage();
  const restart = () => {
    since = usage();
  };
  const isIdle = (now: typeof since) => {
    const isLong = now.ms - since.ms >= IDLE_MS || (isGraded && isOverShare(since.ms, now.ms, GRADED_MS));
    const isBusy =
      isOverShare(since.steps, now.steps, SHELL_STEPS_MAX) ||
      isOverShare(since.units, now.units, SHELL_UNITS_MAX);
    return (isLong && !isAwaited(scene)) || (isGraded && isBusy);
  };
  const stops = [
    onLearnerInput(scene, restart),
    scene.pace.subscribe(restart),
    scene.nowMs.subscribe(() => {
      const now = usage();
      const pace = scene.pace.peek();
      const isRunning =
        pace !== 'paused' && pace !== 'event' && !scene.isInPast.peek() && !scene.isLed.peek();
      if (!isRunning || now.generation !== since.generation) restart();
      else if (isIdle(now)) scene.pauseUntilInput();
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
