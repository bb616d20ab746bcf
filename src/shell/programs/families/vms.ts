/** The program for virtual machines. */
import type { Program } from '../../types.ts';
import { qm } from '../qm/qm.ts';

export const programs: readonly Program[] = [qm];
