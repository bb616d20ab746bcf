/** Measures how long the worker of lesson 3.2 takes to simulate a thousand years of the dual node. */
import { simulateYears } from '../../src/course/worlds/years.ts';
import { requestOf, yearsCodec } from '../../src/widgets/explorables/availability/thousand-years/settings.ts';
import { measureCpuMs } from './measure.ts';

export interface YearsSpeed {
  readonly years: number;
  /** The CPU time in seconds, which is representative because the worker has a core of its own. */
  readonly dualNodeSeconds: number;
}

export function measureYears(): YearsSpeed {
  const { rates, years, seed } = requestOf(yearsCodec('years').initial, 1);
  const ms = measureCpuMs(() => {
    for (const _ of simulateYears('dual-node', rates, years, seed));
  });
  return { years, dualNodeSeconds: ms / 1000 };
}
