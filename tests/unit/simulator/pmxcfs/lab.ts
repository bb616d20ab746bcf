/** Test helper for pmxcfs: a cluster with direct access to `/etc/pve`, without a shell. */
import type { World } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Context } from '#simulator/kernel/types.ts';
import { injectFault } from '#simulator/os/faults.ts';
import type { FileResult } from '#simulator/os/types.ts';
import { clusterFileSystem } from '#simulator/pmxcfs/filesystem.ts';
import { type PresetName, presets } from '#simulator/scenarios/presets.ts';
import { createWorldDriver, type WorldDriver } from '#tools/conformance/world-driver.ts';
import { bootedWorld } from '../../support/booted-world.ts';

export interface PmxcfsLab extends WorldDriver {
  /** Runs a function in the simulation's context and returns its result. */
  readonly ask: <T>(question: (ctx: Context<World>) => T) => T;
  readonly fault: (fault: Fault) => void;
  readonly wait: (ms: number) => void;
  readonly write: (host: string, path: string, text: string) => FileResult<void>;
  readonly read: (host: string, path: string) => string | undefined;
}

export function createPmxcfsLab(preset: PresetName, seed = 1): PmxcfsLab {
  const actor = createWorldDriver(bootedWorld(presets[preset], seed));
  function ask<T>(question: (ctx: Context<World>) => T): T {
    const answers: { readonly value: T }[] = [];
    actor.act((ctx) => answers.push({ value: question(ctx) }));
    const [answer] = answers;
    if (answer === undefined) throw new Error('the actor did not act');
    return answer.value;
  }
  return {
    ...actor,
    ask,
    fault: (fault) => actor.act((ctx) => injectFault(ctx, fault)),
    wait: (ms) => actor.runUntil(actor.world.kernel.nowMs + ms),
    write: (host, path, text) => ask((ctx) => clusterFileSystem.write(ctx, host, path, text, false)),
    read: (host, path) => {
      const result = ask((ctx) => clusterFileSystem.read(ctx, host, path));
      return result.ok ? result.value : undefined;
    },
  };
}
