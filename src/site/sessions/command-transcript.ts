import type { Transcript } from '#course/run/transcript.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import type { Lang } from '#i18n/language.ts';
import type { ShellWorld } from '#shell/types.ts';
import { loadSetup } from '../exercises/index.ts';
import { type ClickLine, clickLines } from './click-lines.ts';
import { DEMO_CLUSTER, demoStep } from './demo-file.ts';

/**
 * Wraps a single command in a runnable transcript. It starts before the live demo step named by `demo`, or else on
 * the course's dual node.
 */
export function commandTranscript(host: string, text: string, demo?: string): Transcript {
  return {
    start: demo === undefined ? DUAL_NODE : { cluster: DEMO_CLUSTER, setup: [{ demo: demoStep(demo).id }] },
    steps: [{ host, inputs: [{ kind: 'shell.line', session: host, text }] }],
    isOpenEnded: true,
  };
}

/** Cache of starting Worlds, by demo step. */
const worlds = new Map<string | undefined, Promise<ShellWorld>>();

/** The click path of a single command, on the cluster that its transcript starts from. */
export async function commandPath(
  host: string,
  text: string,
  lang: Lang,
  demo?: string,
): Promise<readonly ClickLine[]> {
  const { start } = commandTranscript(host, text, demo);
  const world = worlds.get(demo) ?? loadSimulation(start, loadSetup).then((simulation) => simulation.world);
  worlds.set(demo, world);
  return clickLines({ kind: 'command', host, text }, await world, lang);
}
