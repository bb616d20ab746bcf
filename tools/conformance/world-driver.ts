/**
 * Runs a simulated World for the conformance tests, and lets them call simulator functions on it directly, without a
 * shell.
 */
import * as z from 'zod/mini';
import { clusterSubsystems, type World } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import type { Context, Subsystem } from '#simulator/kernel/types.ts';

declare module '#simulator/kernel/types.ts' {
  interface InputMap {
    /** Calls the next function that `act` has queued. */
    'lab.act': Record<never, never>;
  }
}

type WorldAction = (ctx: Context<World>) => void;

export interface WorldDriver {
  readonly world: World;
  act(act: WorldAction): void;
  /** Advances simulated time to `atMs`. A time in the past is ignored. */
  runUntil(atMs: number): void;
}

export function createWorldDriver(world: World): WorldDriver {
  const queuedActions: WorldAction[] = [];
  const actionSubsystem: Subsystem<World> = {
    name: 'lab',
    inputs: { 'lab.act': { schema: z.object({}), apply: (ctx) => queuedActions.shift()?.(ctx) } },
  };
  const engine = createEngine(world, [...clusterSubsystems.map((make) => make()), actionSubsystem]);
  return {
    world,
    act(act) {
      queuedActions.push(act);
      engine.apply({ kind: 'lab.act' });
    },
    runUntil: (atMs) => engine.runUntil(atMs),
  };
}
