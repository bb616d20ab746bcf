import { type LabEvent, withLabEvent } from '#course/exercise/credit.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { progressStore } from '../../ui/progress/store.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

/** Maps a lab to the record key from which lesson 11.1 reads the learner's failover measurement. */
const MEASUREMENT_KEY_BY_LAB: Readonly<Record<string, string>> = {
  'LAB-11': 'lab',
  'first-hour': 'first-hour',
};

/** Returns a listener that writes the learner's lab progress to the saved progress. */
export function recordEvents(lab: Exercise, scene: ClusterScene): (event: LabEvent) => void {
  return (event) => {
    progressStore.update((record) => withLabEvent(record, lab, event, Date.now()));
    const name = MEASUREMENT_KEY_BY_LAB[lab.id];
    const cut = name && event.kind === 'done' && scene.world && measurePowerCut(scene.world);
    if (cut)
      progressStore.set('measurements', name, { downtimeS: cut.downtimeMs / 1000, lostS: cut.lostMs / 1000 });
  };
}
