import { defineConfig } from 'vitest/config';
import { exercisesPlugin } from './src/site/integrations/exercises.ts';

const ALL = ['tests/unit/**/*.test.{ts,tsx}', 'tests/conformance/**/*.test.ts'];

/** Sweeps and fuzzing. The mode `slow` runs only these, `main` all others, and plain `vitest` both. */
const SLOW = [
  'conformance/hidden-values',
  'conformance/zfs-hidden-values',
  'unit/content/typed-lines',
  'unit/course/assignment/grade-every-exercise',
  'unit/course/inspect/round-trip',
  'unit/course/worlds/years',
  'unit/labs/from-hints',
  'unit/labs/releases',
  'unit/shell/damage/any-damage',
  'unit/shell/foreground',
  'unit/shell/random-lines',
  'unit/shell/resumed',
  'unit/simulator/ha/invariants',
  'unit/simulator/ha/live/storm',
  'unit/simulator/quorum/histories',
  'unit/simulator/quorum/partitions',
  'unit/simulator/quorum/safety',
  'unit/simulator/zfs/planner/replayed',
  'unit/simulator/zfs/sequences',
  'unit/widgets/activities/transcript/run-buttons',
].map((name) => `tests/${name}.test.ts`);

export default defineConfig(({ mode }) => ({
  plugins: [exercisesPlugin()],
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    include: mode === 'slow' ? SLOW : ALL,
    exclude: mode === 'main' ? SLOW : [],
    setupFiles: ['tests/seed.ts'],
    testTimeout: 60_000,
    // One core is left out otherwise, and on a machine with two of them that is half of the time.
    maxWorkers: '100%',
    // No test changes what others see, so one process for each core serves all files. A new one for each took half of the time.
    isolate: false,
  },
}));
