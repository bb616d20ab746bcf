/**
 * Loads the code that tracks and performs a lab step's actions. It loads immediately in Click mode (the learner uses
 * the web interface), and only on "Do it for me" in Type mode (the learner uses the shell).
 */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useModule } from '../../ui/frame/useModule.ts';
import { inputMode } from '../../workbench/input-mode.ts';
import { type ClusterScene, loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import type * as ClickMode from './click/ClickMode.tsx';
import type { LabController } from './lab-controller.ts';
import { paneOf } from './pane-switcher.ts';
import type { TaskPaneProps } from './task-pane-props.ts';

export interface ClickHelp {
  readonly clicks: ClickMode.ClickTracker | undefined;
  /** The Click mode components; undefined in Type mode. */
  readonly parts: typeof ClickMode | undefined;
  readonly doIt: () => void;
}

export const loadClickMode = () => import('./click/ClickMode.tsx');

/** The click trackers that have begun before their first render, until `useClickMode` takes them over. */
const begun = new WeakMap<
  LabController,
  { readonly clicks: ClickMode.ClickTracker; readonly stop: () => void }
>();

export function startClickTracker(
  parts: typeof ClickMode,
  controller: LabController,
  scene: ClusterScene,
): void {
  const clicks = new parts.ClickTracker(controller, scene, terminalControllerOf(scene, []));
  begun.set(controller, { clicks, stop: clicks.begin() });
}

export function useClickMode({ controller, scene }: TaskPaneProps): ClickHelp {
  const mode = inputMode.value;
  const [request, setRequest] = useState<{ readonly step: string | undefined }>();
  const isNeeded = controller.lab.kind === 'lab' && (mode === 'click' || request !== undefined);
  const parts = useModule(loadClickMode, isNeeded);
  const clicks = useMemo(
    () =>
      begun.get(controller)?.clicks ??
      (parts && new parts.ClickTracker(controller, scene, terminalControllerOf(scene, []), mode)),
    [parts, controller, mode],
  );
  useEffect(() => {
    const stop = begun.get(controller)?.stop ?? clicks?.begin();
    begun.delete(controller);
    return stop;
  }, [clicks]);
  const previousMode = useRef(mode);
  useEffect(() => {
    // Click mode keeps the picture behind the web interface, where it would hide the terminal of a small work area.
    if (
      previousMode.current === 'click' &&
      mode === 'type' &&
      controller.lab.kind === 'lab' &&
      controller.step
    )
      controller.paneSwitcher.prepare(paneOf(controller.step));
    previousMode.current = mode;
  }, [mode]);
  useEffect(() => {
    if (!clicks || !request) return undefined;
    let isWanted = true;
    void loadAllPrograms().then(() => {
      if (!isWanted) return;
      setRequest(undefined);
      // The learner may have finished the step during the download.
      if (request.step === controller.step?.id)
        clicks.doIt(matchMedia('(prefers-reduced-motion: reduce)').matches);
    });
    return () => {
      isWanted = false;
    };
  }, [clicks, request]);
  return {
    clicks,
    parts: mode === 'click' ? parts : undefined,
    doIt: () => setRequest({ step: controller.step?.id }),
  };
}
