import { defineConfig } from 'vitest/config';
import { exercisesPlugin } from './src/site/build/exercises.ts';

const ALL = ['tests/unit/**/*.test.{ts,tsx}', 'tests/conformance/**/*.test.ts'];

/** Sweeps, fuzzing and the test of the spelling check. The mode `slow` runs only these, `main` all others, and plain `vitest` both. */
const SLOW = [
  'conformance/hidden-values',
  'conformance/zfs-hidden-values',
  'unit/course/assignment/grade-every-exercise',
  'unit/course/exam/fairness',
  'unit/course/maker/record',
  'unit/my-cluster/risk-fixes',
  'unit/my-cluster/round-trip',
  'unit/course/run/packing/packed-text',
  'unit/course/worlds/years',
  'unit/labs/drills/clicked',
  'unit/labs/click-help',
  'unit/labs/from-hints',
  'unit/labs/how-to-matrix',
  'unit/labs/releases',
  'unit/labs/mistakes/sweep',
  'unit/shell/damage/any-damage',
  'unit/shell/foreground',
  'unit/shell/random-lines',
  'unit/shell/resumed',
  'unit/simulator/ha/invariants',
  'unit/simulator/ha/live/storm',
  'unit/simulator/quorum/histories',
  'unit/simulator/quorum/partitions',
  'unit/simulator/quorum/safety',
  'unit/simulator/quorum/timing',
  'unit/simulator/zfs/planner/replayed',
  'unit/simulator/zfs/sequences',
  'unit/tools/spelling',
  'unit/widgets/activities/transcript/run-buttons',
].map((name) => `tests/${name}.test.ts`);

/**
 * In the modes `main` and `slow`, Node loads these itself. That saves transforming them, and a getter call on each use of
 * an import. They import no other layer, so no module exists twice. Plain `vitest` loads them, so that it can watch them.
 */
const NATIVE = /\/src\/(i18n|availability|simulator|shell)\/.*\.ts$/;

/** Tests that call `vi.resetModules`, which has no effect on what Node has loaded. */
const RELOADING = ['tests/unit/widgets/workbench/scene/on-demand.test.ts'];

function projectsOf(mode: string) {
  const native = { name: mode, server: { deps: { external: [NATIVE] } } };
  if (mode === 'slow')
    return [
      { ...native, include: SLOW },
      { name: 'reloading', include: RELOADING },
    ];
  if (mode === 'main') return [{ ...native, include: ALL, exclude: [...SLOW, ...RELOADING] }];
  return [{ name: 'all', include: ALL }];
}

export default defineConfig(({ mode }) => ({
  plugins: [exercisesPlugin()],
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    projects: projectsOf(mode).map((test) => ({ extends: true, test })),
    setupFiles: ['tests/seed.ts'],
    testTimeout: 60_000,
    // One core is left out otherwise, and on a machine with two of them that is half of the time.
    maxWorkers: '100%',
    // No test changes what others see, so one process for each core serves all files. A new one for each took half of the time.
    isolate: false,
  },
}));
