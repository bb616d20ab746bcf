/** Manages a what-if run: a copy of the simulation with one change, whose timeline is shown beside the real one. */

import { useState } from 'preact/hooks';
import type { WhatIfChange } from '#course/run/what-if.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useThrottledView } from '../scene/useThrottledView.ts';
import type { StoryView } from './story-view.ts';
import type { WhatIfRun } from './what-if-run.ts';

export interface WhatIfView {
  readonly whatIfRun: WhatIfRun;
  /** The what-if run's timeline; undefined if nothing has happened in it. */
  readonly story: StoryView | undefined;
}

export interface Comparison {
  /** The changes that the learner can try. */
  readonly changes: readonly WhatIfChange[];
  readonly other: WhatIfView | undefined;
  /** Creates a what-if run with this change, or an unchanged copy of the current run. */
  readonly compare: (change?: WhatIfChange) => void;
  /** Swaps the runs: the scene continues with the what-if run's, and the current one becomes the what-if run. */
  readonly swap: () => void;
  readonly close: () => void;
}

export function useWhatIfRun(scene: ClusterScene, faultMs: number, isShown: boolean): Comparison {
  const lang = useLang();
  const [whatIfRun, setWhatIfRun] = useState<WhatIfRun | undefined>(undefined);
  const changes =
    useThrottledView(
      scene,
      () => import('./what-if-run.ts'),
      ({ changesFor }, world) => (scene.run ? changesFor(world, scene.run, faultMs) : []),
      { dependencies: [faultMs], isShown },
    ) ?? [];
  const other = useThrottledView(
    scene,
    () => import('./story-view.ts'),
    ({ storyView }) =>
      whatIfRun && {
        whatIfRun,
        story: storyView(whatIfRun.worldAt(scene.endMs.peek()), lang, scene.startMs.peek()),
      },
    { dependencies: [lang, whatIfRun], followsTime: whatIfRun !== undefined, isShown },
  );
  const createComparison = async (change?: WhatIfChange) => {
    const { run } = scene;
    if (!run) return;
    const { createWhatIfRun } = await importWithRetry(() => import('./what-if-run.ts'));
    setWhatIfRun(await createWhatIfRun(run, faultMs, change));
  };
  return {
    changes,
    other: whatIfRun && other?.whatIfRun === whatIfRun ? other : undefined,
    compare: (change) => void createComparison(change),
    swap: () => {
      const chosen = whatIfRun?.run;
      void scene.guard.afterConsent({ topic: 'swap' }, () =>
        createComparison().then(() => chosen && scene.play(chosen)),
      );
    },
    close: () => setWhatIfRun(undefined),
  };
}
