import { useEffect, useMemo } from 'preact/hooks';
import type { DrillCase } from '../../../course/drill/case-number.ts';
import type { Incident } from '../../../course/drill/incident.ts';
import { recordStore } from '../../ui/record/store.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { saveAfterInput } from '../../workbench/scene/save-after-input.ts';
import { Attempt } from './attempt.ts';

/** Opens the attempt, and saves it shortly after each input and when the page is hidden. */
export function useAttempt(drillCase: DrillCase, incident: Incident, scene: ClusterScene): Attempt {
  const attempt = useMemo(() => new Attempt(drillCase, incident, scene, recordStore), [scene]);
  useEffect(() => {
    void attempt.open();
    const save = () => attempt.save();
    const stop = saveAfterInput(scene, save);
    const saveIfHidden = () => document.visibilityState === 'hidden' && save();
    document.addEventListener('visibilitychange', saveIfHidden);
    return () => {
      stop();
      document.removeEventListener('visibilitychange', saveIfHidden);
      save();
      scene.setPace('paused');
    };
  }, [attempt]);
  return attempt;
}
