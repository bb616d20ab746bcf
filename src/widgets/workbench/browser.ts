/**
 * The state of the simulated web browser in which a scene (a page's simulated cluster) shows its Proxmox VE web
 * interface. This module is small, so that the workbench and the task panes can use it before the web interface has
 * loaded.
 */
import { type Signal, signal } from '@preact/signals';
import { type Browser, NEW_BROWSER } from '#course/web-interface/browser.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

/**
 * A highlight on the element whose `data-control` attribute equals `control`: a frame for "Show me where", or a mouse
 * pointer for the demo.
 */
export interface Marker {
  readonly control: string;
  readonly style: 'frame' | 'pointer';
}

export interface SceneBrowser {
  readonly state: Signal<Browser>;
  readonly marker: Signal<Marker | undefined>;
  /** True while a script operates the web interface. Dialogs must not take the keyboard focus then. */
  readonly isScripted: Signal<boolean>;
}

const browsers = new WeakMap<ClusterScene, SceneBrowser>();

export function browserOf(scene: ClusterScene): SceneBrowser {
  const browser = browsers.get(scene) ?? {
    state: signal(NEW_BROWSER),
    marker: signal(undefined),
    isScripted: signal(false),
  };
  browsers.set(scene, browser);
  return browser;
}

/**
 * Activates the browser tab with the web interface of node `front`. Pass undefined to show the terminal and the
 * cluster picture.
 */
export function showTab(scene: ClusterScene, front: string | undefined): void {
  const { state } = browserOf(scene);
  if (state.peek().front !== front) state.value = { ...state.peek(), front };
}

/** Resets every browser tab to its initial page, without changing which tab is active. */
export function resetTabs(scene: ClusterScene): void {
  const { state } = browserOf(scene);
  state.value = { ...NEW_BROWSER, front: state.peek().front };
}
