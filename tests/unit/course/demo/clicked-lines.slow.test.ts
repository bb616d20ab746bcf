import { expect, it, vi } from 'vitest';
import { clickedInstructions, viewAfter } from '#course/demo/clicked-step.ts';
import { DemoPlayer } from '#course/demo/player.ts';
import { typedCommands } from '#course/demo/typed-commands.ts';
import { simulationTarget } from '#course/script/target.ts';
import { contextOf } from '#course/web-interface/action.ts';
import { type Browser, NEW_BROWSER, tabOf } from '#course/web-interface/browser.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import { latestRequest } from '#shell/requests.ts';
import { startSimulation } from '#shell/simulation.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import { screenOf } from '#widgets/workbench/terminal/screen.ts';
import { rowText } from '#widgets/workbench/web-interface/highlight.ts';
import { taskView } from '#widgets/workbench/web-interface/task-log.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';
import { interfaceModelOf, panelOf, windowOf } from '#widgets/workbench/web-interface/view-model.ts';

/** The rows and log lines of the topmost window, or else of the page. */
function linesInFront({ world, text }: ClickTarget, browser: Browser, host: string): readonly string[] {
  const tab = tabOf(browser, host);
  const picture = interfaceModelOf({ world, host, text }, undefined);
  const task = tab.task === undefined ? undefined : taskView(picture, tab.task);
  const window = tab.dialog && windowOf(tab.dialog.action, contextOf(picture, tab.dialog, picture.resources));
  const parts = task ? [task.output] : (window ?? panelOf(picture, tab, true)).parts;
  return parts.flatMap((part) => {
    if (part.kind === 'table') return part.rows.map(rowText);
    return part.kind === 'log' ? part.lines : [];
  });
}

it.each(['de', 'en'] as const)('every clicked step ends on a few marked lines (%s)', async (lang) => {
  const { steps } = await loadExercise('live-demo', lang);
  const simulation = startSimulation('empty-pair');
  openSessions(simulation, lang);
  const stage: ClickTarget = {
    browser: NEW_BROWSER,
    text: clusterViewTexts(lang),
    apply: (input) => simulation.apply(input),
    get world() {
      return simulation.world;
    },
  };
  const player = new DemoPlayer(steps, simulationTarget(simulation));
  player.clickedForm = (step) => clickedInstructions(step, stage);
  for (const step of steps) {
    const from = stage.world.output.length;
    expect(player.completeStep()).toBeUndefined();
    // The command bar distinguishes a step's requests from earlier ones by their position in the output.
    expect(latestRequest(stage.world)?.outputFrom ?? 0, step.id).toBeLessThan(stage.world.output.length);
    const { browser } = viewAfter(step, stage.world);
    // Some windows are downloaded when they are first opened.
    if (browser.front) linesInFront(stage, browser, browser.front);
    await vi.dynamicImportSettled();
    const lines = browser.front
      ? linesInFront(stage, browser, browser.front)
      : screenOf(stage.world.output.slice(from), typedCommands(step).at(-1)?.host ?? '').lines;
    for (const pattern of step.showClicked ?? step.show) {
      const { length } = lines.filter((line) => pattern.test(line));
      expect.soft(length >= 1 && length <= 3, `${step.id}: ${pattern} in ${lines.join(' | ')}`).toBe(true);
    }
  }
});
