/** Predicts when guests that are down will come back, computing in small steps to keep the page responsive. */

import { useEffect, useState } from 'preact/hooks';
import type { Forecast } from '#shell/forecast.ts';
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';

/**
 * Returns the forecast for these guests; undefined while it is being computed or no guest is down. It is recomputed
 * after each input.
 */
export function useForecast(scene: ClusterScene, downGuests: readonly string[]): Forecast | undefined {
  const [result, setResult] = useState<Forecast | undefined>(undefined);
  const { position } = scene.mark();
  useEffect(() => {
    setResult(undefined);
    if (downGuests.length === 0) return undefined;
    let isCancelled = false;
    const startForecast = async () => {
      const { forecast } = await importWithRetry(() => import('#shell/forecast.ts'));
      if (isCancelled || !scene.world) return;
      const steps = forecast(scene.world, downGuests);
      const runStep = () => {
        if (isCancelled) return;
        try {
          const { done, value } = steps.next();
          if (done) setResult(value);
          else setTimeout(runStep);
        } catch (error) {
          if (!(error instanceof NotLoaded)) throw error;
          void importWithRetry(error.load).then(startForecast);
        }
      };
      runStep();
    };
    void startForecast();
    return () => {
      isCancelled = true;
    };
  }, [scene, position, scene.generation.value, downGuests.join()]);
  return result;
}
