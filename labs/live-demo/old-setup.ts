import { setupOf } from '../../src/compat/lab-adapter.ts';
import { liveDemo } from './screenplay.ts';

export function oldSetup(step: string): ReturnType<typeof setupOf> {
  const index = liveDemo.steps.findIndex(({ id }) => id === step);
  if (index < 0) throw new RangeError(`The demo has no step '${step}'.`);
  return setupOf(liveDemo.steps.slice(0, index));
}
