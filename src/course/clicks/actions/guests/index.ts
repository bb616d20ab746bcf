import type { Action } from '../../action.ts';

export const GUEST_ACTIONS: readonly Action[] = [];
