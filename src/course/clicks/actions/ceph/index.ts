import type { Action } from '../../action.ts';

export const CEPH_ACTIONS: readonly Action[] = [];
