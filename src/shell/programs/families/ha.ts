/** Programs for high availability and replication. */
import '#simulator/transfer-rules.ts';
import type { Program } from '../../types.ts';
import { haManager } from '../ha-manager/ha-manager.ts';
import { pvesr } from '../pvesr/pvesr.ts';

export const programs: readonly Program[] = [haManager, pvesr];
