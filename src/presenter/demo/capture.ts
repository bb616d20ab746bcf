/** Plays a demo and captures what its stills show. It needs the whole simulator. */
import type { Task } from '#course/base/task.ts';
import { DemoPlayer } from '#course/demo/player.ts';
import type { Step } from '#course/exercise/exercise.ts';
import { measurePowerCut, type PowerCut } from '#course/exercise/facts/power-cut.ts';
import { simulationTarget } from '#course/script/target.ts';
import type { Lang } from '#i18n/language.ts';
import type { OutputChunk, ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { type ShopView, shopView } from '#widgets/activities/demo/shop-view.ts';
import { withoutPastDowntime } from '#widgets/activities/demo/slide-picture.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import type { ClusterView } from '#widgets/workbench/picture/view.ts';
import { isHighlighted } from '#widgets/workbench/terminal/line-style.ts';
import { EMPTY_SCREEN, writeToScreen } from '#widgets/workbench/terminal/screen.ts';
import { type ExcerptLine, excerptOf } from './excerpt.ts';
import type { ScriptStep } from './script.ts';

export interface Still {
  readonly title: string;
  readonly caption: string;
  /** The live demo has its own picture, and a recorded one has the workbench's. */
  readonly view: ShopView | ClusterView;
  readonly terminal: readonly ExcerptLine[];
  readonly powerCut: PowerCut | undefined;
  /** The steps since the previous still, ending with the one that this still shows. */
  readonly steps: readonly ScriptStep[];
}

/** Splits a session's output into that of each command. Typed answers are left out, as they may be passwords. */
function outputsByCommand(chunks: readonly OutputChunk[]): readonly (readonly string[])[] {
  const texts = [''];
  for (const [at, { stream, text }] of chunks.entries()) {
    if (stream === 'prompt' && chunks[at + 1]?.stream === 'echo') texts.push('');
    texts[texts.length - 1] += stream === 'echo' || stream === 'prompt' ? '\n' : text;
  }
  return texts.map((text) =>
    writeToScreen(EMPTY_SCREEN, `${text}\n`).lines.filter((line) => line.trim() !== ''),
  );
}

/** Shows the output of the last command that prints a highlighted line, or else of the step's last command. */
function terminalOf({ step, actions }: ScriptStep, chunks: readonly OutputChunk[]): readonly ExcerptLine[] {
  const host = actions.at(-1)?.host;
  const outputs = outputsByCommand(chunks.filter(({ session }) => session === host));
  const isDeciding = (line: string) => isHighlighted(line, step.show);
  const deciding = outputs.findLastIndex((lines) => lines.some(isDeciding));
  const fromEnd = deciding < 0 ? -1 : deciding - outputs.length;
  const command = actions.filter((action) => action.host === host).at(fromEnd);
  const output = (outputs.at(fromEnd) ?? []).map(
    (line): ExcerptLine => ({ kind: isDeciding(line) ? 'highlight' : 'output', text: line.trimEnd() }),
  );
  return excerptOf(actions, output, command && actions.indexOf(command));
}

/**
 * Plays `steps` on a fresh simulation, up to the end of the script.
 * @throws Error if a step cannot be played.
 */
export function* captureStills(
  simulation: Simulation<ShellWorld>,
  steps: readonly Step[],
  script: readonly ScriptStep[],
  lang: Lang,
  isLiveDemo = false,
): Task<Still[]> {
  const player = new DemoPlayer(steps, simulationTarget(simulation));
  const stills: Still[] = [];
  let firstStep = 0;
  for (const [at, scripted] of script.entries()) {
    const { index, step, still } = scripted;
    while (player.stepIndex <= index) {
      yield at / script.length;
      if (player.completeStep()) throw new Error(`The step '${player.step?.title}' cannot be played.`);
    }
    if (!still) continue;
    const { world } = simulation;
    const start = player.memory.marks[index];
    const startMs = start?.atMs ?? 0;
    stills.push({
      ...still,
      view: isLiveDemo
        ? shopView(world, lang, startMs)
        : withoutPastDowntime(clusterView(world, lang), startMs),
      terminal: terminalOf(scripted, world.output.slice(start?.output)),
      powerCut: step.showsOutage ? measurePowerCut(world) : undefined,
      steps: script.slice(firstStep, at + 1),
    });
    firstStep = at + 1;
  }
  return stills;
}
