/** Programs for storages and backups. */
import type { Program } from '../../types.ts';
import { qmrestore } from '../backup/qmrestore.ts';
import { vzdump } from '../backup/vzdump.ts';
import { pvesm } from '../pvesm/pvesm.ts';

export const programs: readonly Program[] = [qmrestore, vzdump, pvesm];
