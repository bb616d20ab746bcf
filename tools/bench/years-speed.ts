/** Measures how long the availability simulation of lesson 3.2 takes for a thousand years of the two-node cluster. */
import { simulateYears } from '../../src/course/worlds/years.ts';
import { requestOf, yearsCodec } from '../../src/widgets/explorables/availability/thousand-years/settings.ts';
import { measureCpuMs } from './measure.ts';

export interface YearsSpeed {
  readonly years: number;
  /**
   * The CPU time in seconds. It is representative because the lesson runs the simulation in a Web Worker, on a
   * separate core.
   */
  readonly dualNodeSeconds: number;
}

export function measureYears(): YearsSpeed {
  const { rates, years, seed } = requestOf(yearsCodec('years').initial, 1);
  const ms = measureCpuMs(() => {
    for (const _ of simulateYears('dual-node', rates, years, seed));
  });
  return { years, dualNodeSeconds: ms / 1000 };
}
