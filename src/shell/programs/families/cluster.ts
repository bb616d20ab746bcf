/** The program family (download unit) for `pvecm`, the Proxmox VE cluster manager. */
import type { Program } from '../../types.ts';
import { pvecm } from '../pvecm/pvecm.ts';

export const programs: readonly Program[] = [pvecm];
