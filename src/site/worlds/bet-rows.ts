/** The figures of the slide that settles the bet: the demo's power cut, and the planner's example of a destroyed server. */

import { asyncBuildResult } from '#course/base/build-results.ts';
import { DemoPlayer } from '#course/demo/player.ts';
import { measurePowerCut, type PowerCut } from '#course/exercise/facts/power-cut.ts';
import { DEMO_ID } from '#course/exercise/play.ts';
import { planCluster } from '#course/models/cluster-planner/plan.ts';
import { simulationTarget } from '#course/script/target.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { Lang } from '#i18n/language.ts';
import { resultTexts } from '#presenter/demo/result-texts.ts';
import { optionFigures, planFigures } from '#widgets/explorables/availability/cluster-planner/figures.ts';
import { EXAMPLES } from '#widgets/explorables/availability/cluster-planner/settings.ts';
import { plannerTexts, timeText } from '#widgets/explorables/availability/cluster-planner/texts.ts';
import { loadExercise } from '../exercises/index.ts';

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

/** Each architecture's downtime and lost work in the planner's words, as bars on one scale. */
export function destroyedServer(lang: Lang) {
  const text = plannerTexts(lang);
  const plan = planCluster(EXAMPLES.factory);
  const longest = Math.max(...plan.options.flatMap((one) => [one.downtimeMinutes, one.lossMinutes]));
  const rows = plan.options.map((option) => {
    const figures = optionFigures(lang, plan, option);
    const bars = [
      { label: text('downtime', figures), share: option.downtimeMinutes / longest },
      { label: text(`loss.${option.architecture}`, figures), share: option.lossMinutes / longest },
    ];
    return { name: text(option.architecture), bars };
  });
  const backup = timeText(lang, plan.needs.backupHours * 60);
  return { rows, assumptions: resultTexts(lang)('assumptions', { ...planFigures(lang, plan), backup }) };
}
