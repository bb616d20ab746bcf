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
import type { Guide } from './lab-controller.ts';
import { paneOf } from './pane-switcher.ts';
import type { GuideProps } from './task-pane-props.ts';

export interface ClickHelp {
  readonly clicks: ClickMode.ClickGuide | undefined;
  /** The Click mode components; undefined in Type mode. */
  readonly parts: typeof ClickMode | undefined;
  readonly doIt: () => void;
}

export const loadClickMode = () => import('./click/ClickMode.tsx');

/** The click guides that have begun before their first render, until `useClickMode` takes them over. */
const begun = new WeakMap<Guide, { readonly clicks: ClickMode.ClickGuide; readonly stop: () => void }>();

export function startClickGuide(parts: typeof ClickMode, guide: Guide, scene: ClusterScene): void {
  const clicks = new parts.ClickGuide(guide, scene, terminalControllerOf(scene, []));
  begun.set(guide, { clicks, stop: clicks.begin() });
}

export function useClickMode({ guide, scene }: GuideProps): ClickHelp {
  const mode = inputMode.value;
  const [request, setRequest] = useState<{ readonly step: string | undefined }>();
  const isNeeded = guide.lab.kind === 'lab' && (mode === 'click' || request !== undefined);
  const parts = useModule(loadClickMode, isNeeded);
  const clicks = useMemo(
    () =>
      begun.get(guide)?.clicks ??
      (parts && new parts.ClickGuide(guide, scene, terminalControllerOf(scene, []), mode)),
    [parts, guide, mode],
  );
  useEffect(() => {
    const stop = begun.get(guide)?.stop ?? clicks?.begin();
    begun.delete(guide);
    return stop;
  }, [clicks]);
  const previousMode = useRef(mode);
  useEffect(() => {
    // Click mode keeps the picture behind the web interface, where it would hide the terminal of a small work area.
    if (previousMode.current === 'click' && mode === 'type' && guide.lab.kind === 'lab' && guide.step)
      guide.paneSwitcher.prepare(paneOf(guide.step));
    previousMode.current = mode;
  }, [mode]);
  useEffect(() => {
    if (!clicks || !request) return undefined;
    let isWanted = true;
    void loadAllPrograms().then(() => {
      if (!isWanted) return;
      setRequest(undefined);
      // The learner may have finished the step during the download.
      if (request.step === guide.step?.id)
        clicks.doIt(matchMedia('(prefers-reduced-motion: reduce)').matches);
    });
    return () => {
      isWanted = false;
    };
  }, [clicks, request]);
  return {
    clicks,
    parts: mode === 'click' ? parts : undefined,
    doIt: () => setRequest({ step: guide.step?.id }),
  };
}
