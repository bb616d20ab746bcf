/** Programs for containers and their templates. */
import type { Program } from '../../types.ts';
import { pct } from '../pct/pct.ts';
import { pveam } from '../pveam/pveam.ts';

export const programs: readonly Program[] = [pct, pveam];
