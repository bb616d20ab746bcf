/** Brings into view what a step is about. Finishing a step never changes the view. */
import { type Signal, signal } from '@preact/signals';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { NodeTab } from '../../../course/web-interface/browser.ts';
import { browserOf, showTab } from '../../workbench/browser.ts';
import type { WorkbenchPane } from '../../workbench/props.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

/** A step that begins with a fault, or only waits, is watched in the picture. */
export function paneOf({ solution }: Step): WorkbenchPane {
  return solution.find(({ kind }) => kind === 'command' || kind === 'fault')?.kind === 'command'
    ? 'terminal'
    : 'cluster';
}

/** A dialog stays if the learner has entered something in it. */
function withoutWindows(tab: NodeTab): NodeTab {
  const dialog = Object.keys(tab.dialog?.entered ?? {}).length > 0 ? tab.dialog : undefined;
  return { ...tab, dialog, task: undefined, retry: undefined, error: undefined };
}

export class Subject {
  /** The pane that is in front on a narrow screen. Each request has a new key. */
  readonly front: Signal<{ readonly pane: WorkbenchPane; readonly key: number }> = signal({
    pane: 'terminal',
    key: 0,
  });
  readonly #scene: ClusterScene;

  constructor(scene: ClusterScene) {
    this.#scene = scene;
  }

  /** A node's web interface stays in front of it. */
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

  /** A step that only asks may be about what the previous one left on the screen. */
  open(step: Step): void {
    if (step.goals.length + step.solution.length === 0) return;
    this.closeWindows();
    if (paneOf(step) === 'cluster') this.show('cluster');
    else this.prepare('terminal');
  }
}
