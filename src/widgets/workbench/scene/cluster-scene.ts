/**
 * The lazily imported code that a scene (a page's running simulation) needs to build a cluster and open its
 * terminals.
 */

import { type Task, withDownloads } from '#course/base/task.ts';
import { outcomeOf } from '#course/run/outcome.ts';
import { encodeRun, readRun } from '#course/run/saved-run.ts';
import { buildStart } from '#course/start/build.ts';
import type { Start, StepsReference } from '#course/start/start.ts';
import { FALLBACK_LANGUAGE, type Lang } from '#i18n/language.ts';
import { totalWork } from '#shell/limits.ts';
import { definitionOf, shellDefinition } from '#shell/on-demand.ts';
import { prefetchPrograms, registry, wordsIn } from '#shell/programs/registry.ts';
import type { ShellWorld } from '#shell/types.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { isMilestone } from '#simulator/story/milestones.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { type DownloadedWorld, preparedWorld } from './prepared-world.ts';
import type { SceneRuntime } from './runtime.ts';

/**
 * Opens a shell session on every host that has no login in the journal (the run's recorded inputs). This also
 * switches sessions opened by the setup to the page's language.
 */
export function openSessions(simulation: Simulation<ShellWorld>, lang: Lang): void {
  for (const host of Object.keys(simulation.world.hardware.hosts)) {
    const isOpen = simulation.journal.entries.some(
      ({ input }) => input.kind === 'shell.open' && input.session === host,
    );
    if (!isOpen) simulation.apply({ kind: 'shell.open', session: host, host, lang });
  }
}

async function loadSetup(reference: StepsReference, lang: Lang) {
  const exercises = await importWithRetry(() => import('../exercises.ts'));
  return exercises.loadSetup(reference, lang);
}

/**
 * Lists the programs that the setup is likely to run. Loading them first avoids restarting the setup each time it
 * needs another download.
 */
function setupPrograms({ workload, setup = [] }: Start): readonly string[] {
  const scriptPrograms = setup.flatMap((entry) => {
    if (typeof entry === 'string') return wordsIn(entry);
    return 'line' in entry ? wordsIn(entry.line) : registry.names;
  });
  return workload ? ['zpool', 'qm', 'pct', 'pvesm', 'pvesr', ...scriptPrograms] : scriptPrograms;
}

export function buildCluster(
  start: Start,
  lang: Lang = FALLBACK_LANGUAGE,
  downloaded?: DownloadedWorld,
): Task<Simulation<ShellWorld>> {
  return withDownloads(function* () {
    const prepared = yield* preparedWorld(start, downloaded);
    if (prepared) return new Simulation(definitionOf(prepared));
    registry.getAll(setupPrograms(start));
    return yield* buildStart(start, {
      define: shellDefinition,
      loadSetup: (reference) => loadSetup(reference, lang),
    });
  }, importWithRetry);
}

function lineOf(input: Input): string {
  if (input.kind === 'shell.request') return input.line;
  return input.kind === 'shell.line' ? input.text : '';
}

export function clusterRuntime(lang: Lang, downloaded?: DownloadedWorld): SceneRuntime<ShellWorld> {
  return {
    build: (start) => buildCluster(start, lang, downloaded),
    prefetch: (inputs) => prefetchPrograms(inputs.map(lineOf).join(' ')),
    prepare: (simulation) => openSessions(simulation, lang),
    isHousekeeping: ({ kind }) => kind === 'shell.open' || kind === 'shell.resize',
    isNoteworthy: (event, world) => event.type === 'shell.command-ended' || isMilestone(event, world),
    outputCount: (world) => world.output.length,
    totalWork,
    outcomeOf,
    encodeRun,
    readRun,
  };
}
