/** Tracks which tab of a workbench's simulated browser is active ("in front"). */
import { computed } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { readSessionStorage, writeSessionStorage } from '../ui/browser/web-storage.ts';
import { browserOf, showTab } from './browser.ts';
import { inputMode } from './input-mode.ts';
import type { WorkbenchProps } from './props.ts';
import { prerenderedScenes } from './scene/prerendered.ts';

/** The stored value that means the terminal is in front. */
const NO_NODE = '';

/** Returns the node whose web interface is shown, or undefined while the terminal and the cluster picture are shown. */
export function useFrontTab(
  { scene, name, view, offersInputMode }: WorkbenchProps,
  nodes: readonly string[],
): string | undefined {
  const chosen = useMemo(() => computed(() => browserOf(scene).state.value.front), [scene]);
  useLayoutEffect(() => {
    if (view !== 'web') return undefined;
    showTab(scene, chosen.peek() ?? nodes[0]);
    return () => showTab(scene, undefined);
  }, [scene, view]);
  useLayoutEffect(() => {
    if (!offersInputMode) return undefined;
    // Restore the active tab after a reload, unless the learner has switched between clicking and typing since.
    const key = () => `quorate-tab ${inputMode.peek()} ${location.pathname} ${name}`;
    const saved = readSessionStorage(key()) ?? (inputMode.peek() === 'click' ? nodes[0] : undefined);
    if (saved && !prerenderedScenes.has(scene)) showTab(scene, chosen.peek() ?? saved);
    return chosen.subscribe((front) => writeSessionStorage(key(), front ?? NO_NODE));
  }, [scene]);
  const front = chosen.value;
  // A newly opened run may not have the selected node.
  const isGone = front !== undefined && !nodes.includes(front) && scene.runs.value > 0;
  useLayoutEffect(() => {
    if (isGone) showTab(scene, nodes[0]);
  }, [isGone]);
  return isGone ? nodes[0] : front;
}
