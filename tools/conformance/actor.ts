/** Runs a World and lets the replay call simulator functions on it directly, without a shell. */
import * as z from 'zod/mini';
import { clusterRooms, type World } from '../../src/simulator/cluster.ts';
import { createEngine } from '../../src/simulator/kernel/engine.ts';
import type { Context, Room } from '../../src/simulator/kernel/types.ts';

declare module '../../src/simulator/kernel/types.ts' {
  interface InputMap {
    /** Calls the next function that `act` has queued. */
    'lab.act': Record<never, never>;
  }
}

type Act = (ctx: Context<World>) => void;

export interface Actor {
  readonly world: World;
  act(act: Act): void;
  /** Advances simulated time to `atMs`. A time in the past is ignored. */
  runUntil(atMs: number): void;
}

export function createActor(world: World): Actor {
  const waiting: Act[] = [];
  const hands: Room<World> = {
    name: 'lab',
    inputs: { 'lab.act': { schema: z.object({}), apply: (ctx) => waiting.shift()?.(ctx) } },
  };
  const engine = createEngine(world, [...clusterRooms.map((make) => make()), hands]);
  return {
    world,
    act(act) {
      waiting.push(act);
      engine.apply({ kind: 'lab.act' });
    },
    runUntil: (atMs) => engine.runUntil(atMs),
  };
}
