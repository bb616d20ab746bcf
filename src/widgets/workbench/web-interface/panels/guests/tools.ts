/** A guest's buttons in the title bar and in the tree's context menu. */
import type { Context } from '#course/web-interface/action.ts';
import { selectedGuest } from '#course/web-interface/actions/guests/guest.ts';
import { hasOtherNodes, migrateGuest } from '#course/web-interface/actions/guests/migrate.ts';
import {
  isPaused,
  pauseGuest,
  rebootGuest,
  removeGuest,
  resetGuest,
  resumeGuest,
  shutDownGuest,
  startGuest,
  stopGuest,
} from '#course/web-interface/actions/guests/power.ts';
import { takeSnapshot } from '#course/web-interface/actions/guests/snapshots.ts';
import { manageHa } from '#course/web-interface/actions/ha/index.ts';
import type { Tool } from '../../panel.ts';

function commonTools(context: Context) {
  const { text, selected } = context;
  const hibernate: Tool = { label: text('hibernate'), menu: 'shutdown' };
  const cloneTools: Tool[] = [
    { label: text('clone'), menu: 'more' },
    { label: text('convertToTemplate'), menu: 'more' },
  ];
  return {
    start: isPaused(context) ? resumeGuest : startGuest,
    pauses: selected?.type === 'qemu' ? [pauseGuest, hibernate] : [],
    reset: selected?.type === 'qemu' ? [resetGuest] : [],
    migrate: hasOtherNodes(context) ? [migrateGuest] : [],
    copies: cloneTools,
    console: { label: text('page.console') },
  };
}

export function titleTools(context: Context): Tool[] {
  const { start, pauses: pauseTools, reset, migrate, copies: cloneTools, console } = commonTools(context);
  const more = [...cloneTools, manageHa, removeGuest];
  if (selectedGuest(context)?.template) return [...migrate, ...more];
  return [
    start,
    shutDownGuest,
    rebootGuest,
    ...pauseTools,
    stopGuest,
    ...reset,
    ...migrate,
    console,
    ...more,
  ];
}

export function contextMenu(context: Context): Tool[][] {
  const { start, pauses: pauseTools, reset, migrate, copies: cloneTools, console } = commonTools(context);
  if (selectedGuest(context)?.template) return [[...migrate, ...cloneTools]];
  return [
    [start, ...pauseTools, shutDownGuest, stopGuest, rebootGuest, ...reset],
    [...migrate, ...cloneTools, takeSnapshot],
    [console],
  ];
}
