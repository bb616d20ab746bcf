/** The program family (download unit) for `qm`, which manages virtual machines. */
import type { Program } from '../../types.ts';
import { qm } from '../qm/qm.ts';

export const programs: readonly Program[] = [qm];
