/** Resolves the references to labs and to the demo in a Start's setup. */
import { setupOf } from '../src/compat/lab-adapter.ts';
import type { ScriptLine } from '../src/course/script/script.ts';
import type { StepsReference } from '../src/course/start/start.ts';
import { labIds, loadLab } from './index.ts';

/** Wraps each lazy import, so that a page can retry a failed download. */
type Loader = <T>(load: () => Promise<T>) => Promise<T>;

/** @throws RangeError when there is no such lab or step. */
export async function loadSteps(
  reference: StepsReference,
  download: Loader = (load) => load(),
): Promise<readonly ScriptLine[]> {
  if ('lab' in reference) {
    const id = labIds.find((known) => known === reference.lab);
    const lab = id && (await download(() => loadLab(id)));
    if (!lab || !('before' in lab)) throw new RangeError(`There is no cluster lab '${reference.lab}'.`);
    return setupOf(lab.before);
  }
  const { liveDemo } = await download(() => import('./live-demo/screenplay.ts'));
  const index = liveDemo.steps.findIndex(({ id }) => id === reference.demo);
  if (index < 0) throw new RangeError(`The demo has no step '${reference.demo}'.`);
  return setupOf(liveDemo.steps.slice(0, index));
}
