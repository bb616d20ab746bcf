/** Predicts when guests that are down will come back, computing in small steps to keep the page responsive. */

import { useEffect, useState } from 'preact/hooks';
import type { Forecast } from '../../../shell/forecast.ts';
import { NotLoaded } from '../../../simulator/kernel/not-loaded.ts';
import { download } from '../../ui/frame/download.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';

/** Undefined until it is computed, and while no guest is down. A forecast stays valid until the next input. */
export function useForecast(scene: ClusterScene, away: readonly string[]): Forecast | undefined {
  const [foreseen, setForeseen] = useState<Forecast | undefined>(undefined);
  const { position } = scene.mark();
  useEffect(() => {
    setForeseen(undefined);
    if (away.length === 0) return undefined;
    let isGone = false;
    const look = async () => {
      const { forecast } = await download(() => import('../../../shell/forecast.ts'));
      if (isGone || !scene.world) return;
      const steps = forecast(scene.world, away);
      const go = () => {
        if (isGone) return;
        try {
          const { done, value } = steps.next();
          if (done) setForeseen(value);
          else setTimeout(go);
        } catch (error) {
          if (!(error instanceof NotLoaded)) throw error;
          void download(error.load).then(look);
        }
      };
      go();
    };
    void look();
    return () => {
      isGone = true;
    };
  }, [scene, position, scene.generation.value, away.join()]);
  return foreseen;
}
