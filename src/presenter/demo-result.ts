import { signal } from '@preact/signals';
import type { PowerCut } from '../course/exercise/facts/power-cut.ts';

/** The power cut that the audience saw. Windows share it, so the last slide does not need the simulator. */
export const demoResult = signal<PowerCut | undefined>(undefined);
