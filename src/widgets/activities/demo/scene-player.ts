/**
 * Creates a `DemoPlayer` for a scene (a page's simulated cluster) and aligns it with the inputs that the scene has
 * already received.
 */
import { DemoPlayer } from '#course/demo/player.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { scriptTargetOf } from '../../workbench/scene/script-target.ts';
import { inferPosition } from './infer-position.ts';
import { type DemoPosition, decodeOwnInputs, decodePosition } from './position-link.ts';

/**
 * Creates a player whose first step begins right after the run's initial logins, even if the run already has later
 * inputs.
 */
export function createPlayer(steps: readonly Step[], scene: ClusterScene): DemoPlayer {
  const player = new DemoPlayer(steps, scriptTargetOf(scene));
  const { entries = [], startMs = 0 } = scene.run ?? {};
  const position = entries.findIndex(({ input, atMs }) => input.kind !== 'shell.open' || atMs > startMs);
  if (position >= 0) player.resume({ ...player.memory, marks: [{ position, atMs: startMs }] });
  return player;
}

/**
 * Moves a new player to the position of a run that was opened from a link. The viewer is left in control, unless the
 * script had just continued with their changes. The returned `session` is the terminal session of the last command.
 */
export function adoptRun(
  player: DemoPlayer,
  scene: ClusterScene,
  fields: Fields,
  from: number,
): DemoPosition & { readonly session: string | undefined } {
  const inputs = scene.run?.entries.map(({ input }) => input) ?? [];
  const position =
    decodePosition(player.steps, fields) ?? inferPosition(player.steps, inputs, scene.world, from);
  const [firstOwn, afterOwn] = decodeOwnInputs(fields, position);
  scene.guard.release(0, firstOwn);
  scene.guard.release(afterOwn);
  const marks = [...player.memory.marks, ...position.marks.slice(1)];
  player.resume({ state: { kind: 'taken-over' }, index: position.stepIndex, marks, isInStep: false });
  player.forgetLaterMarks();
  const session = inputs.findLast((input) => input.kind === 'shell.line')?.session;
  const { resumedAt } = position;
  const end = scene.mark();
  if (!resumedAt || resumedAt.position > end.position || resumedAt.atMs > end.atMs)
    return { ...position, session, resumedAt: undefined };
  player.resume({ ...player.memory, isInStep: true, resumedAt });
  return { ...position, session, phase: player.step ? 'ready' : 'done' };
}
