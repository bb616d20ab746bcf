import { globSync, readFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { generatedModulesPlugin } from './src/site/build/generated-modules.ts';
import { widgetImports } from './src/site/build/widget-imports.ts';
import { NODE_FLAGS } from './tools/test/node-flags.ts';

// Node imports this once. With a static import, Vite would bundle its 450 modules for the root and for each project.
const { exerciseModules }: typeof import('./src/site/build/exercises.ts') = await import(
  new URL('./src/site/build/exercises.ts', import.meta.url).href
);

const ALL = ['tests/unit/**/*.test.{ts,tsx}', 'tests/conformance/**/*.test.ts'];

/**
 * Sweeps, fuzzing, replays of whole exercises, and tests that start other programs for each case. The mode `slow` runs
 * only these, `main` all others, and plain `vitest` both.
 */
const SLOW = 'tests/**/*.slow.test.{ts,tsx}';

/** Tests of hooks, components and page scripts. They get a DOM and fake timers. */
const DOM = 'tests/unit/**/*.dom.test.{ts,tsx}';

/** A mock would stay in the modules that imported it, and reach later files, so these get a process of their own. */
const MOCKING = globSync(DOM).filter((file) => readFileSync(file, 'utf8').includes('vi.mock('));

/**
 * In the modes `main` and `slow`, Node loads these itself. That saves transforming them, and a getter call on each use of
 * an import. They import no other layer, so no module exists twice. Plain `vitest` loads them, so that it can watch them.
 */
const NATIVE = /\/src\/(i18n|availability|simulator|shell|course|my-cluster)\/.*\.ts$/;

/** Tests that call `vi.resetModules`, which has no effect on what Node has loaded. */
const RELOADING = ['tests/unit/widgets/workbench/scene/on-demand.slow.test.ts'];

/** This test needs a made-up release of Proxmox VE, which only the project `newer release` has. */
const NEWER_RELEASE = 'tests/unit/released/newer-release.slow.test.ts';

/** This file has over a third of the sweeps' work. If it began late, it would end long after all others. */
const LONGEST = 'tests/unit/labs/how-to-matrix.slow.test.ts';

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (moduleId.endsWith(LONGEST) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

/** Names the results (`buildResult`) that only one process of a run computes. */
const sharing = (...names: readonly string[]) => ({ QUORATE_SHARED_RESULTS: names.join(' ') });
const CONTENT_RESULTS = ['exercise', 'question', 'demo-steps', 'demo-power-cut', 'preset-run'];

function projectsOf(mode: string) {
  const native = { name: mode, env: sharing(...CONTENT_RESULTS), server: { deps: { external: [NATIVE] } } };
  const newerRelease = {
    ...native,
    name: 'newer release',
    env: sharing('exercise'),
    include: [NEWER_RELEASE, 'tests/unit/released/{hand-ins.slow,revised-work,runs.slow}.test.ts'],
    execArgv: ['--import', new URL('./tests/unit/support/add-newer-release.ts', import.meta.url).href],
  };
  const dom = {
    name: 'dom',
    include: [DOM],
    exclude: MOCKING,
    environment: 'happy-dom',
    environmentOptions: {
      happyDOM: {
        settings: { enableIframePageLoading: true, navigation: { disableChildFrameNavigation: true } },
      },
    },
    setupFiles: ['tests/unit/support/dom-setup.ts'],
  };
  const mocking = { ...dom, name: 'dom with mocks', include: MOCKING, exclude: [], isolate: true };
  if (mode === 'slow')
    return [
      // Many sweeps begin with the start of each lab or drill.
      {
        ...native,
        env: sharing(...CONTENT_RESULTS, 'start'),
        include: [SLOW],
        exclude: [...RELOADING, NEWER_RELEASE],
      },
      { name: 'reloading', include: RELOADING },
      newerRelease,
    ];
  if (mode === 'main')
    return [
      { ...native, include: ALL, exclude: [SLOW, DOM] },
      { ...native, ...dom },
      { ...native, ...mocking },
    ];
  return [{ name: 'all', include: ALL, exclude: [DOM, NEWER_RELEASE] }, dom, mocking, newerRelease];
}

export default defineConfig(({ mode }) => ({
  plugins: [generatedModulesPlugin(exerciseModules), widgetImports()],
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    projects: projectsOf(mode).map((test) => ({ extends: true, test })),
    // A shared server would hand modules that one project has transformed to another that needs Node to load them.
    sharedViteServer: mode === 'main',
    setupFiles: [
      'tests/seed.ts',
      'tests/unit/support/long-waits.ts',
      'tests/unit/support/settle-imports.ts',
      'tests/unit/support/share-results.ts',
    ],
    // Plain `vitest` watches the files, so its results would go stale.
    globalSetup: ['main', 'slow'].includes(mode) ? 'tests/unit/support/results-folder.ts' : [],
    // A sequencer of our own would override the flag `--sequence.shuffle.files`.
    sequence: mode === 'slow' ? { sequencer: LongestFirst } : {},
    // Timeouts only end what hangs. They are long, so that no test fails because the machine is busy.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 120_000 } },
    // One core is left out otherwise, and on a machine with two of them that is half of the time.
    maxWorkers: '100%',
    // No test changes what others see, so one process for each core serves all files. A new one for each took half of the time.
    isolate: false,
    execArgv: [...NODE_FLAGS],
  },
}));
