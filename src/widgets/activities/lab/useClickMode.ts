/** Loads the guide's Click mode when it is chosen, and runs it for as long as it is. */
import { useEffect, useState } from 'preact/hooks';
import { download } from '../../ui/frame/download.ts';
import { inputMode } from '../../workbench/input-mode.ts';
import { deskOf } from '../../workbench/terminal/desk.ts';
import type * as parts from './click/ClickMode.tsx';
import type { GuideProps } from './guide-props.ts';

export type ClickMode = typeof parts & { readonly clicks: parts.ClickGuide };

export function useClickMode({ guide, scene }: GuideProps): ClickMode | undefined {
  const isChosen = inputMode.value === 'click';
  const [mode, setMode] = useState<ClickMode>();
  useEffect(() => {
    if (!isChosen || mode) return;
    void download(() => import('./click/ClickMode.tsx')).then((loaded) =>
      setMode({ ...loaded, clicks: new loaded.ClickGuide(guide, scene, deskOf(scene, [])) }),
    );
  }, [isChosen]);
  useEffect(() => (isChosen ? mode?.keepTaskInView() : undefined), [isChosen, mode]);
  useEffect(() => (isChosen ? mode?.clicks.begin() : undefined), [isChosen, mode]);
  return isChosen ? mode : undefined;
}
