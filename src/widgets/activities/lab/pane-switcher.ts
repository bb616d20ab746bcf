/** Switches the workbench to the pane that a lab step needs. Finishing a step never changes the view. */
import { type Signal, signal } from '@preact/signals';
import type { Step } from '#course/exercise/exercise.ts';
import type { NodeTab } from '#course/web-interface/browser.ts';
import { browserOf, showTab } from '../../workbench/browser.ts';
import type { WorkbenchPane } from '../../workbench/props.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

/**
 * Returns the pane for a step: the cluster picture if it begins with a fault or only waits, and otherwise the
 * terminal.
 */
export function paneOf({ solution }: Step): WorkbenchPane {
  return solution.find(({ kind }) => kind === 'command' || kind === 'fault')?.kind === 'command'
    ? 'terminal'
    : 'cluster';
}

/** Closes a tab's pop-up windows, except a dialog in which the learner has entered something. */
function withoutWindows(tab: NodeTab): NodeTab {
  const dialog = Object.keys(tab.dialog?.entered ?? {}).length > 0 ? tab.dialog : undefined;
  return { ...tab, dialog, task: undefined, retry: undefined, error: undefined };
}

export class PaneSwitcher {
  /**
   * The pane that is visible on a narrow screen. `key` increases on every selection, so that selecting the same pane
   * again also takes effect.
   */
  readonly front: Signal<{ readonly pane: WorkbenchPane; readonly key: number }> = signal({
    pane: 'terminal',
    key: 0,
  });
  readonly #scene: ClusterScene;

  constructor(scene: ClusterScene) {
    this.#scene = scene;
  }

  /** Selects the pane, but leaves a node's open web interface in front of it. */
  prepare(pane: WorkbenchPane): void {
    this.front.value = { pane, key: this.front.peek().key + 1 };
  }

  show(pane: WorkbenchPane): void {
    this.prepare(pane);
    showTab(this.#scene, undefined);
  }

  closeWindows(): void {
    const { state } = browserOf(this.#scene);
    const tabs = Object.entries(state.peek().tabs).map(([host, tab]) => [host, withoutWindows(tab)]);
    state.value = { ...state.peek(), tabs: Object.fromEntries(tabs) };
  }

  /**
   * Shows a step's pane. A step with only questions keeps the view, because they may refer to the previous step's
   * output.
   */
  open(step: Step): void {
    if (step.goals.length + step.solution.length === 0) return;
    this.closeWindows();
    if (paneOf(step) === 'cluster') this.show('cluster');
    else this.prepare('terminal');
  }
}
