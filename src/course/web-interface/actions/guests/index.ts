import type { Action } from '../../action.ts';
import { createCt } from './create-ct.ts';
import { createVm } from './create-vm.ts';
import { migrateGuest } from './migrate.ts';
import {
  pauseGuest,
  rebootGuest,
  removeGuest,
  resetGuest,
  resumeGuest,
  shutDownGuest,
  startGuest,
  stopGuest,
} from './power.ts';
import { detachDisk, editNotes, editSetting, moveDisk, removeDevice } from './settings.ts';
import { removeSnapshot, rollBack, takeSnapshot } from './snapshots.ts';

export const GUEST_ACTIONS: readonly Action[] = [
  createVm,
  createCt,
  startGuest,
  resumeGuest,
  shutDownGuest,
  rebootGuest,
  pauseGuest,
  stopGuest,
  resetGuest,
  removeGuest,
  migrateGuest,
  takeSnapshot,
  rollBack,
  removeSnapshot,
  editSetting,
  editNotes,
  removeDevice,
  detachDisk,
  moveDisk,
];
