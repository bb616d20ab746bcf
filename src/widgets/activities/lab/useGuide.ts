/** Brings a lab and the page's cluster together. */
import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { type LabId, loadLab } from '../../../../labs/index.ts';
import { readProgress, writeProgress } from '../../../course/exercise/progress.ts';
import { download } from '../../ui/frame/download.ts';
import { type LinkedPlace, linkedFields, useSavedRun, wakeLinked } from '../../workbench/scene/linked-run.ts';
import { followRelease } from '../../workbench/scene/release.ts';
import { deskOf } from '../../workbench/terminal/desk.ts';
import type { Guide } from './guide.ts';
import { moveLessonWork } from './kept-work.ts';

interface LabPlace extends LinkedPlace {
  readonly hosts: readonly string[];
  /** May the nodes run an older Proxmox VE? */
  readonly canBeOlder: boolean;
  readonly lessonPath: string;
}

/** The guide of a lab, undefined until it has loaded, and a link to the learner's attempt. */
export function useGuide(id: LabId, place: LabPlace) {
  const { scene, name, hosts, canBeOlder, lessonPath } = place;
  const guide = useSignal<Guide | undefined>(undefined);
  useEffect(() => {
    const stops: (() => void)[] = [];
    let isGone = false;
    moveLessonWork(name, lessonPath, location.pathname);
    const parts = Promise.all([
      download(() => import('./guide.ts')),
      download(() => import('./autosave.ts')),
      download(() => loadLab(id)),
      wakeLinked(place).then(() => (canBeOlder ? followRelease(scene) : undefined)),
    ]);
    void parts.then(([{ Guide: LabGuide }, { autosave, recordEvents }, lab]) => {
      if (isGone || !('scenario' in lab)) return;
      guide.value = new LabGuide(lab, scene, deskOf(scene, hosts), recordEvents(lab, scene));
      stops.push(
        guide.value.begin(() => linkedFields(place)),
        autosave(name, scene, guide.value),
      );
    });
    return () => {
      isGone = true;
      for (const stop of stops) stop();
    };
  }, [id, scene]);
  const progress = () =>
    guide.peek()?.fields ?? writeProgress(readProgress(scene.source ? linkedFields(place) : {}));
  const { link } = useSavedRun({ ...place, isKept: true }, progress);
  return { guide: guide.value, link };
}
