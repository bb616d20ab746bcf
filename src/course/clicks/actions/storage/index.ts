import type { Action } from '../../action.ts';

export const STORAGE_ACTIONS: readonly Action[] = [];
