/** Joins the fault panel to its scene: what it shows, and what a click does. */

import { useEffect, useState } from 'preact/hooks';
import type { Harm, Part } from '../../../course/models/faults/parts.ts';
import type { ShellWorld } from '../../../shell/types.ts';
import type { Input } from '../../../simulator/kernel/types.ts';
import { download } from '../../ui/frame/download.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { useForecast } from '../picture/useForecast.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useTelling } from '../scene/useTelling.ts';
import type { RackView } from './rack-view.ts';

export interface RackState {
  readonly view: RackView;
  /** Breaks a part in this way, or mends it. */
  toggle(part: Part, harm: Harm): void;
  /** Has a disk lie. */
  corrupt(part: Part): void;
}

const NOBODY: readonly string[] = [];

export function useRack(scene: ClusterScene, lang: Lang, initial: RackView): RackState {
  /** A click shows at once what it did. */
  const [clicks, setClicks] = useState(0);
  const [away, setAway] = useState(NOBODY);
  const foreseen = useForecast(scene, away);
  const view =
    useTelling(
      scene,
      () => import('./rack-view.ts'),
      ({ rackView }, world) => rackView(world, lang, foreseen),
      { about: [lang, clicks, scene.runs.value, foreseen], followsTime: true },
    ) ?? initial;
  const names = view.away.join();
  useEffect(() => setAway(view.away), [names]);

  const act = async (
    inputs: (late: typeof import('./rack-view.ts'), world: ShellWorld) => readonly Input[],
  ) => {
    await scene.wake();
    const late = await download(() => import('./rack-view.ts'));
    if (scene.world) scene.apply(...inputs(late, scene.world));
    setClicks((count) => count + 1);
  };
  return {
    view,
    toggle: (part, harm) => void act((late, world) => late.toggleInputs(world, part, harm)),
    corrupt: (part) => void act((late, world) => late.corruptInputs(world, part)),
  };
}
