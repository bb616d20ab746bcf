import type { Action } from '../../action.ts';

export const CLUSTER_ACTIONS: readonly Action[] = [];
