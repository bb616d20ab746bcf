/** Plays the whole demo on a cluster of its own, so that the presenter knows that it runs on this machine. */
import { liveDemo } from '../../labs/live-demo/screenplay.ts';
import { DemoPlayer } from '../course/demo/player.ts';
import { type BothLanguages, type ScriptStep, typedCommands } from '../course/demo/screenplay.ts';
import { simulationStage } from '../course/script/stage.ts';
import { startSimulation } from '../shell/simulation.ts';
import type { OutputChunk } from '../shell/types.ts';
import { screenOf } from '../widgets/workbench/terminal/screen.ts';

export type Rehearsal =
  | { readonly kind: 'running' | 'passed'; readonly step: number; readonly steps: number }
  | { readonly kind: 'failed'; readonly title: BothLanguages };

function hasDecidingLines(step: ScriptStep, output: readonly OutputChunk[]): boolean {
  const { lines } = screenOf(output, typedCommands(step).at(-1)?.on ?? '');
  return (step.highlight ?? []).every((pattern) => lines.some((line) => pattern.test(line)));
}

/** Tells after each step how far it is; the page may draw in between. */
export async function rehearseDemo(tell: (rehearsal: Rehearsal) => void): Promise<void> {
  const stage = simulationStage(startSimulation(liveDemo.scenario));
  const player = new DemoPlayer(liveDemo, stage);
  const steps = liveDemo.steps.length;
  for (const [index, step] of liveDemo.steps.entries()) {
    tell({ kind: 'running', step: index + 1, steps });
    await new Promise((resolve) => setTimeout(resolve));
    const from = stage.world.output.length;
    if (player.completeStep() || !hasDecidingLines(step, stage.world.output.slice(from))) {
      tell({ kind: 'failed', title: step.title });
      return;
    }
  }
  tell({ kind: 'passed', step: steps, steps });
}
