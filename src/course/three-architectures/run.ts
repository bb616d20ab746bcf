/** Simulates a fault timeline on one architecture and measures what a client of the guest sees. */
import type { ShellWorld } from '#shell/types.ts';
import { type ClientView, clientView } from '#simulator/experiments/client-view.ts';
import { locateGuest } from '#simulator/guests/config.ts';
import { isAnswering } from '#simulator/guests/heartbeat.ts';
import type { Engine } from '#simulator/kernel/engine.ts';
import { type Obstacle, obstacleOf } from '#simulator/story/outages.ts';
import type { Architecture } from './architectures.ts';
import { CLUSTERS, partsOf } from './clusters.ts';
import { createShellEngine, GUEST, startWorld, typeLine } from './start.ts';
import { type TimelineAction, timedInputsOf } from './timed-inputs.ts';
import type { Timeline } from './timeline.ts';

/** The time to settle after the last input. A guest that is still down gets up to `GIVE_UP_MS`. */
const SETTLE_MS = 600_000;
const GIVE_UP_MS = 3_600_000;

export interface TimelineRun {
  readonly world: ShellWorld;
  /** Virtual millisecond at which the timeline began. */
  readonly startMs: number;
  readonly client: ClientView;
  /** The reason why the guest was down, at each input that occurred during an outage. */
  readonly obstacles: readonly Obstacle[];
}

function execute(engine: Engine<ShellWorld>, act: TimelineAction): void {
  if ('fault' in act) {
    engine.apply({ kind: 'hardware.fault', fault: act.fault });
    return;
  }
  const host = act.on === 'guest' ? locateGuest(engine.world, GUEST)?.node : act.on;
  if (host !== undefined && engine.world.os[host]?.boot === 'up') typeLine(engine, host, act.line);
}

/** Runs the timeline. Returns undefined if none of its faults applies to the architecture. */
export function runTimeline(
  architecture: Architecture,
  { faults, master }: Timeline,
  cluster = CLUSTERS[architecture],
): TimelineRun | undefined {
  const inputs = timedInputsOf(architecture, faults, partsOf(cluster));
  if (inputs.length === 0) return undefined;
  const engine = createShellEngine(startWorld(architecture, master, cluster));
  const { world } = engine;
  const startMs = world.kernel.nowMs;
  const obstacles: Obstacle[] = [];
  for (const input of inputs) {
    engine.runUntil(startMs + input.atS * 1000);
    if (!isAnswering(world.guests, GUEST)) obstacles.push(obstacleOf(world, GUEST));
    execute(engine, input);
  }
  const lastMs = world.kernel.nowMs;
  engine.runUntil(lastMs + SETTLE_MS);
  while (!isAnswering(world.guests, GUEST) && engine.step(lastMs + GIVE_UP_MS));
  const client = clientView(world, GUEST, { sinceMs: startMs, untilMs: world.kernel.nowMs });
  return { world, startMs, client, obstacles };
}
