import type { Action } from '../../action.ts';
import { createOsd, destroyOsd, manageFlags, markOsdIn, markOsdOut, startOsd, stopOsd } from './osds.ts';
import { createCephPool, editCephPool } from './pools.ts';
import { configureCeph, createManager, createMonitor } from './setup.ts';

export const CEPH_ACTIONS: readonly Action[] = [
  configureCeph,
  createMonitor,
  createManager,
  createOsd,
  startOsd,
  stopOsd,
  markOsdOut,
  markOsdIn,
  destroyOsd,
  manageFlags,
  createCephPool,
  editCephPool,
];
