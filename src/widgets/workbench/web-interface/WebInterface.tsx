/** Renders one node's simulated Proxmox VE web interface. */
import { batch } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { type TreeView, tabOf, withTab } from '#course/web-interface/browser.ts';
import { makeGesture } from '#course/web-interface/make-gesture.ts';
import { isWebInterfaceUp } from '#course/web-interface/press.ts';
import { latestRequest, requestError } from '#shell/requests.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useIsShown } from '../../ui/frame/useIsShown.ts';
import { browserOf } from '../browser.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { terminalControllerOf } from '../terminal/terminal-controller.ts';
import { clickTargetOf } from './click-target.ts';
import { type Controls, ControlsContext, OpenMenuContext } from './controls.ts';
import { CommandBar } from './frame/CommandBar.tsx';
import { NotResponding } from './frame/NotResponding.tsx';
import { Tooltip } from './frame/Tooltip.tsx';
import { useFocusFallback } from './frame/useFocusFallback.ts';
import { Windows } from './frame/Windows.tsx';
import { Workspace } from './frame/Workspace.tsx';
import { deferClick, flushClicks } from './pending-clicks.ts';
import { clusterViewTexts } from './texts.ts';
import { useWorldChanges } from './useWorldChanges.ts';
import { interfaceModelOf, withoutStaleReferences } from './view-model.ts';
import { watchRequests } from './watch-requests.ts';
import './web-interface.css';

interface Props {
  readonly scene: ClusterScene;
  readonly host: string;
  /** The content of the selected node's Shell page. If omitted, that page is marked as not simulated. */
  readonly shell?: ComponentChildren;
  /** Called to switch to another node's tab, if the parent manages the active tab itself. */
  readonly onTab?: (host: string) => void;
  /** An index into `world.output`. The command bar hides a request that was made before it. */
  readonly outputFrom?: number | undefined;
}

function WebInterface({ scene, host, shell, onTab, outputFrom = 0 }: Props) {
  const lang = useLang();
  const text = useMemo(() => clusterViewTexts(lang), [lang]);
  const root = useRef<HTMLDivElement>(null);
  const { state, marker, isScripted } = browserOf(scene);
  const changes = useWorldChanges(scene, useIsShown(root));
  const { world } = scene;
  const stored = tabOf(state.value, host);
  const model = useMemo(
    () =>
      world && isWebInterfaceUp(world, host)
        ? interfaceModelOf({ world, host, text }, stored.view)
        : undefined,
    [world, host, text, stored.view, changes],
  );
  const tab = useMemo(() => (model ? withoutStaleReferences(model, stored) : stored), [model, stored]);
  const lastRender = useRef({ stored, tab });
  lastRender.current = { stored, tab };
  const marked = marker.value?.control;
  const takesFocus = !isScripted.value;
  const notifyUserInput = (): void =>
    terminalControllerOf(scene, Object.keys(scene.world?.os ?? {})).onUserInput?.();
  // A click on a dialog's backdrop does nothing in the interface, but it must interrupt a running demo.
  const onPointerUp = ({ target }: PointerEvent): void => {
    if (target instanceof Element && target.matches('.pve-mask')) notifyUserInput();
  };
  const controls = useMemo(() => {
    const onGesture: Controls['onGesture'] = (gesture, click, prepare) => {
      notifyUserInput();
      if (click) return deferClick(click, () => onGesture(gesture, undefined, prepare));
      flushClicks();
      prepare?.();
      if (onTab && gesture.kind === 'tab') return onTab(gesture.host);
      const before = state.peek();
      // Apply the gesture to the tab as displayed, without resources that no longer exist.
      const displayedTab = before.tabs[host] === lastRender.current.stored ? lastRender.current.tab : {};
      batch(() => {
        state.value = { ...withTab(before, host, displayedTab), front: host };
        makeGesture(clickTargetOf(scene, lang), gesture);
        if (onTab) state.value = { ...state.peek(), front: before.front };
      });
    };
    const onView = (view: TreeView) => {
      state.value = withTab(state.peek(), host, { view });
    };
    return { text, onGesture, onView, marked, takesFocus };
  }, [scene, host, text, marked, takesFocus]);
  useEffect(() => watchRequests(scene, text), [scene]);
  useFocusFallback(root, takesFocus);
  const hasWindow = (tab.dialog ?? tab.task ?? tab.error) !== undefined;
  const latest = world && latestRequest(world);
  const request = latest && latest.outputFrom >= outputFrom ? latest : undefined;
  return (
    <div class="pve not-content" ref={root} data-pagefind-ignore>
      <ControlsContext.Provider value={controls}>
        <div class="pve-stage" key={host} onPointerUp={onPointerUp}>
          {model ? (
            <OpenMenuContext.Provider value={tab.menu}>
              <Workspace picture={model} tab={tab} shell={shell} isInert={hasWindow} />
              <Windows picture={model} tab={tab} />
            </OpenMenuContext.Provider>
          ) : (
            world && <NotResponding world={world} host={host} />
          )}
        </div>
        <CommandBar
          request={request && { ...request }}
          error={world && request && requestError(world, request)}
        />
      </ControlsContext.Provider>
      <Tooltip root={root} />
    </div>
  );
}

export default withErrorBoundary(WebInterface);
