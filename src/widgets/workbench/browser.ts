/**
 * The simulated browser state of a scene. This module is small, so that the workbench and the guides can use it
 * before the web interface has loaded.
 */
import { type Signal, signal } from '@preact/signals';
import { type Browser, NEW_BROWSER } from '../../course/web-interface/browser.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

/** Points at the element with this `data-control`: a frame for "Show me where", a pointer for the demo. */
export interface Marker {
  readonly control: string;
  readonly style: 'frame' | 'pointer';
}

export interface SceneBrowser {
  readonly state: Signal<Browser>;
  readonly marker: Signal<Marker | undefined>;
  /** While a script clicks, dialogs must not take the keyboard focus. */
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

/** Brings a node's web interface to the front, or with `undefined` the terminal and the picture. */
export function showTab(scene: ClusterScene, front: string | undefined): void {
  const { state } = browserOf(scene);
  if (state.peek().front !== front) state.value = { ...state.peek(), front };
}

/** Every tab returns to its first page. The same tab stays in front. */
export function resetTabs(scene: ClusterScene): void {
  const { state } = browserOf(scene);
  state.value = { ...NEW_BROWSER, front: state.peek().front };
}
