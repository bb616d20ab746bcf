/**
 * Precomputed results for the slide that compares the audience's guesses (the bet) with the actual downtime and data
 * loss. Used when the demo has not been played: in print, or after skipping ahead.
 */

import { asyncBuildResult } from '../../course/base/build-results.ts';
import { DemoPlayer } from '../../course/demo/player.ts';
import { measurePowerCut, type PowerCut } from '../../course/exercise/facts/power-cut.ts';
import { DEMO_ID } from '../../course/exercise/play.ts';
import { simulationTarget } from '../../course/script/target.ts';
import { simulationOf } from '../../course/start/simulation.ts';
import { architectures } from '../../course/worlds/architectures.ts';
import { spanText } from '../../i18n/duration.ts';
import type { Lang } from '../../i18n/language.ts';
import type { BetRow } from '../../presenter/BetTable.tsx';
import { loadExercise } from '../exercises/index.ts';
import { betAnswer } from './fault-runs.ts';

async function playDemo(): Promise<PowerCut> {
  const { start, steps } = await loadExercise(DEMO_ID);
  if (!start) throw new Error('The live demo has no cluster.');
  const stage = simulationTarget(simulationOf(start));
  const player = new DemoPlayer(steps, stage);
  for (const step of steps.slice(0, steps.findIndex(({ showsOutage }) => showsOutage) + 1)) {
    if (player.completeStep()) throw new Error(`The live demo stops at the step '${step.id}'.`);
  }
  const cut = measurePowerCut(stage.world);
  if (!cut) throw new Error('The live demo measures no power cut.');
  return cut;
}

let played: Promise<PowerCut> | undefined;

export function demoPowerCut(): Promise<PowerCut> {
  played ??= asyncBuildResult(['demo-power-cut'], playDemo);
  return played;
}

/**
 * Returns the downtime and data loss of each architecture. The dual node's row comes from the live demo, so that it
 * agrees with the demo's slide.
 */
export async function betRows(lang: Lang): Promise<readonly BetRow[]> {
  const { downtimeMs, lostMs, worstLossMs } = await demoPowerCut();
  return architectures.map((architecture) => {
    if (architecture === 'dual-node')
      return {
        architecture,
        downtime: spanText(downtimeMs, lang),
        lostData: spanText(lostMs, lang),
        worstLossMs,
      };
    const { downtime, lostData } = betAnswer(architecture, lang);
    return { architecture, downtime, lostData };
  });
}
