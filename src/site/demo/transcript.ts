/** Plays the demo during the build, for its text form. */
import { DemoPlayer } from '../../course/demo/player.ts';
import { typedCommands } from '../../course/demo/typed-commands.ts';
import type { Exercise } from '../../course/exercise/exercise.ts';
import { simulationStage } from '../../course/script/stage.ts';
import { simulationOf } from '../../course/start/simulation.ts';
import type { Lang } from '../../widgets/ui/frame/texts.ts';
import { isHighlighted } from '../../widgets/workbench/terminal/line-style.ts';
import { screenOf } from '../../widgets/workbench/terminal/screen.ts';

/** For each step, the lines that the terminal marks. */
export function decidingLines({ start, steps }: Exercise, lang: Lang): readonly (readonly string[])[] {
  if (!start) throw new Error('The live demo has no cluster.');
  const stage = simulationStage(simulationOf(start));
  for (const host of Object.keys(stage.world.os))
    stage.apply({ kind: 'shell.open', session: host, host, lang });
  const player = new DemoPlayer(steps, stage);
  return steps.map((step) => {
    const from = stage.world.output.length;
    if (player.completeStep()) throw new Error(`The live demo stops at the step '${step.id}'.`);
    const { lines } = screenOf(stage.world.output.slice(from), typedCommands(step).at(-1)?.host ?? '');
    return lines.filter((line) => isHighlighted(line, step.show));
  });
}
