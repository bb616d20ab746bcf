/**
 * Loads the code that tracks and performs a lab step's actions. It loads immediately in Click mode (the learner uses
 * the web interface), and only on "Do it for me" in Type mode (the learner uses the shell).
 */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useModule } from '../../ui/frame/useModule.ts';
import { inputMode } from '../../workbench/input-mode.ts';
import { loadAllPrograms } from '../../workbench/scene/page-scenes.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import type * as ClickMode from './click/ClickMode.tsx';
import type { GuideProps } from './guide-props.ts';

export interface ClickHelp {
  readonly clicks: ClickMode.ClickGuide | undefined;
  /** The Click mode components; undefined in Type mode. */
  readonly parts: typeof ClickMode | undefined;
  readonly doIt: () => void;
}

export function useClickMode({ guide, scene }: GuideProps): ClickHelp {
  const mode = inputMode.value;
  const [request, setRequest] = useState<{ readonly step: string | undefined }>();
  const isNeeded = guide.lab.kind === 'lab' && (mode === 'click' || request !== undefined);
  const parts = useModule(() => import('./click/ClickMode.tsx'), isNeeded);
  const clicks = useMemo(
    () => parts && new parts.ClickGuide(guide, scene, terminalControllerOf(scene, []), mode),
    [parts, guide, mode],
  );
  useEffect(() => clicks?.begin(), [clicks]);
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
