/** Saves a lab while the learner works, so that a crashed browser loses no more than the last moments. */

import { type LabEvent, withLabEvent } from '../../../course/exercise/credit.ts';
import { measurePowerCut } from '../../../course/exercise/facts/power-cut.ts';
import type { Lab } from '../../../course/lab/lab.ts';
import { keepPart } from '../../ui/frame/kept-part.ts';
import { recordStore } from '../../ui/record/store.ts';
import { RUN_FIELD } from '../../workbench/scene/linked-run.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { quickSave } from '../../workbench/scene/quick-save.ts';
import { saveAfterInput } from '../../workbench/scene/save-after-input.ts';
import type { Guide } from './guide.ts';

/** The lab whose failover lesson 11.1 shows as the learner's own. */
const MEASURED_LAB = 'LAB-11';

/** Enters what the learner achieves in a lab into the record. */
export function recordEvents(lab: Lab, scene: ClusterScene): (event: LabEvent) => void {
  return (event) => {
    recordStore.update((record) => withLabEvent(record, lab, event, Date.now()));
    const cut =
      lab.id === MEASURED_LAB && event.kind === 'done' && scene.world && measurePowerCut(scene.world);
    if (cut)
      recordStore.set('measurements', 'lab', { downtimeS: cut.downtimeMs / 1000, lostS: cut.lostMs / 1000 });
  };
}

/** Merely opening a link saves nothing. Returns a function that stops saving. */
export function autosave(name: string, scene: ClusterScene, guide: Guide): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const save = () => {
    const { fields } = guide;
    const run = fields && !scene.isIncomplete ? quickSave(scene) : undefined;
    if (run !== undefined) keepPart(name, { [RUN_FIELD]: run, ...fields }, true);
  };
  const saveSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(save);
  };
  let before = guide.view.peek();
  const stops = [
    saveAfterInput(scene, save),
    guide.view.subscribe((view) => {
      const hasMoved = view.stepIndex !== before.stepIndex || view.settled.length !== before.settled.length;
      if (before.isReady && view.isReady && hasMoved) saveSoon();
      before = view;
    }),
    () => clearTimeout(timer),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
