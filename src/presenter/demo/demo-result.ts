import { signal } from '@preact/signals';
import type { PowerCut } from '#course/exercise/facts/power-cut.ts';

/**
 * The downtime and data loss measured in the live demo's power cut. The presenter's windows share the value, so the
 * last slide does not need the simulator.
 */
export const demoResult = signal<PowerCut | undefined>(undefined);
