import { type LabEvent, withLabEvent } from '../../../course/exercise/credit.ts';
import type { Exercise } from '../../../course/exercise/exercise.ts';
import { measurePowerCut } from '../../../course/exercise/facts/power-cut.ts';
import { recordStore } from '../../ui/record/store.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

/** The lab whose failover lesson 11.1 shows as the learner's own. */
const MEASURED_LAB = 'LAB-11';

/** Enters what the learner achieves in a lab into the record. */
export function recordEvents(lab: Exercise, scene: ClusterScene): (event: LabEvent) => void {
  return (event) => {
    recordStore.update((record) => withLabEvent(record, lab, event, Date.now()));
    const cut =
      lab.id === MEASURED_LAB && event.kind === 'done' && scene.world && measurePowerCut(scene.world);
    if (cut)
      recordStore.set('measurements', 'lab', { downtimeS: cut.downtimeMs / 1000, lostS: cut.lostMs / 1000 });
  };
}
