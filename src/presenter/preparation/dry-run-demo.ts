/** A dry run of the demo on a separate cluster, so that the presenter knows that it works on this machine. */

import { chosenIndexes, type DemoPlan, stepsToPlay } from '#course/demo/plan.ts';
import { type ClickedForm, DemoPlayer } from '#course/demo/player.ts';
import { typedCommands } from '#course/demo/typed-commands.ts';
import type { Step } from '#course/exercise/exercise.ts';
import { DEMO_ID } from '#course/exercise/play.ts';
import { type ScriptTarget, simulationTarget } from '#course/script/target.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { NEW_BROWSER } from '#course/web-interface/browser.ts';
import type { Lang } from '#i18n/language.ts';
import type { OutputChunk } from '#shell/types.ts';
import { stepNumber } from '#widgets/activities/demo/model.ts';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { loadExercise } from '#widgets/workbench/exercises.ts';
import type { InputMode } from '#widgets/workbench/input-mode.ts';
import { screenOf } from '#widgets/workbench/terminal/screen.ts';

export type DryRunStatus =
  | { readonly kind: 'running' | 'passed'; readonly step: number; readonly steps: number }
  | { readonly kind: 'failed'; readonly title: string };

function hasHighlightedLines(step: Step, output: readonly OutputChunk[]): boolean {
  const { lines } = screenOf(output, typedCommands(step).at(-1)?.host ?? '');
  return step.show.every((pattern) => lines.some((line) => pattern.test(line)));
}

async function loadClickedForm(stage: ScriptTarget, lang: Lang): Promise<ClickedForm> {
  const [{ clickedInstructions }, { clusterViewTexts }] = await importWithRetry(() =>
    Promise.all([
      import('#course/demo/clicked-step.ts'),
      import('#widgets/workbench/web-interface/texts.ts'),
    ]),
  );
  const clickStage = {
    browser: NEW_BROWSER,
    text: clusterViewTexts(lang),
    apply: stage.apply,
    get world() {
      return stage.world;
    },
  };
  return (step) => clickedInstructions(step, clickStage);
}

/** Reports progress at each step, and yields between steps so that the page can render. */
export async function dryRunDemo(
  lang: Lang,
  form: InputMode,
  plan: DemoPlan,
  onProgress: (status: DryRunStatus) => void,
): Promise<void> {
  const demo = await loadExercise(DEMO_ID, lang);
  if (!demo.start) throw new Error('The live demo has no cluster.');
  const stage = simulationTarget(simulationOf(demo.start));
  const player = new DemoPlayer(demo.steps, stage);
  if (form === 'click') player.clickedForm = await loadClickedForm(stage, lang);
  const chosen = chosenIndexes(demo.steps, plan.steps);
  const steps = chosen.length;
  for (const [index, step] of stepsToPlay(demo.steps, chosen).entries()) {
    onProgress({ kind: 'running', step: stepNumber(index, chosen), steps });
    await new Promise((resolve) => setTimeout(resolve));
    const from = stage.world.output.length;
    if (
      player.completeStep() ||
      (form === 'type' && !hasHighlightedLines(step, stage.world.output.slice(from)))
    ) {
      onProgress({ kind: 'failed', title: step.title });
      return;
    }
  }
  onProgress({ kind: 'passed', step: steps, steps });
}
