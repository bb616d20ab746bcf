import type { Action } from '../../action.ts';

export const HA_ACTIONS: readonly Action[] = [];
