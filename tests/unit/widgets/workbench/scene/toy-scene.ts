/** Creates scenes on the kernel tests' toy simulation, which is much cheaper than a cluster. */
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { encodeRun, readRun } from '#course/run/saved-run.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import type { SceneRuntime } from '#widgets/workbench/scene/runtime.ts';
import { Scene, type SceneConfig } from '#widgets/workbench/scene/scene.ts';
import { type ToyWorld, toyDefinition } from '../../../simulator/kernel/toy-subsystem.ts';

export function toyRuntime(make = () => new Simulation(toyDefinition)): SceneRuntime<ToyWorld> {
  return {
    *build() {
      yield 0;
      return make();
    },
    prepare: () => undefined,
    isNoteworthy: (event) => event.type === 'toy.echoed',
    outputCount: () => 0,
    isHousekeeping: (input) => input.kind === 'toy.stop',
    outcomeOf: (world) => fingerprintOf(world.counters),
    encodeRun,
    readRun,
  };
}

export function toyScene(make?: () => Simulation<ToyWorld>, config: Partial<SceneConfig<ToyWorld>> = {}) {
  return new Scene({
    start: { cluster: 'toy', seed: 7 },
    pace: '1',
    load: async () => toyRuntime(make),
    ...config,
  });
}
