/** Manages the what-if run (the twin) shown beside a scene: creating it, keeping it in step and switching to it. */

import { useState } from 'preact/hooks';
import type { WhatIfChange } from '../../../course/run/what-if.ts';
import type { Lang } from '../../../i18n/language.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useThrottledView } from '../scene/useThrottledView.ts';
import type { StoryView } from './story-view.ts';
import type { Twin } from './what-if-run.ts';

export interface TwinView {
  readonly twin: Twin;
  /** The twin's timeline; undefined if nothing has happened in it. */
  readonly story: StoryView | undefined;
}

export interface Comparison {
  /** The what-if changes on offer. */
  readonly changes: readonly WhatIfChange[];
  readonly other: TwinView | undefined;
  /** Creates a twin with this change, or an unchanged copy of the current run. */
  readonly compare: (change?: WhatIfChange) => void;
  /** Swaps the runs: the scene continues with the twin's, and the current one becomes the twin. */
  readonly swap: () => void;
  readonly close: () => void;
}

export function useTwin(scene: ClusterScene, lang: Lang, faultMs: number, isShown: boolean): Comparison {
  const [twin, setTwin] = useState<Twin | undefined>(undefined);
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
      twin && { twin, story: storyView(twin.worldAt(scene.endMs.peek()), lang, scene.startMs.peek()) },
    { dependencies: [lang, twin], followsTime: twin !== undefined, isShown },
  );
  const createComparison = async (change?: WhatIfChange) => {
    const { run } = scene;
    if (!run) return;
    const { createTwin } = await importWithRetry(() => import('./what-if-run.ts'));
    setTwin(await createTwin(run, faultMs, change));
  };
  return {
    changes,
    other: twin && other?.twin === twin ? other : undefined,
    compare: (change) => void createComparison(change),
    swap: () => {
      const chosen = twin?.run;
      void createComparison().then(() => chosen && scene.play(chosen));
    },
    close: () => setTwin(undefined),
  };
}
