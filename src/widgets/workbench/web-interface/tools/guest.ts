/** The buttons of a guest, each with the line that does the same in a terminal. */
import type { GuestResourceRow, ResourceRow } from '../../../../shell/api/resources.ts';
import { type GuestKind, kindOf } from '../../../../simulator/guests/kinds.ts';
import type { Tool } from '../panel.ts';
import { labelOf } from '../tree/item.ts';
import type { Viewer } from '../viewer.ts';
import { addHaOrder } from './ha.ts';
import { confirmOrder, lineOrder, toolOf } from './lines.ts';
import { migrateOrder } from './migrate.ts';

/** `VM 100 (web1)`. */
function nameOf({ noun }: GuestKind, guest: GuestResourceRow): string {
  return `${noun} ${labelOf(guest)}`;
}

/** Start, Shutdown, Reboot, Stop, Migrate and Manage HA: those that make no sense now are grey. */
export function guestTools(viewer: Viewer, guest: GuestResourceRow, rows: readonly ResourceRow[]): Tool[] {
  const { text } = viewer;
  const { type, vmid, status, node, template } = guest;
  const kind = kindOf(type);
  const line = (verb: string) => `${kind.tool} ${verb} ${vmid}`;
  const asking = (label: string, verb: string) =>
    toolOf(
      label,
      status === 'running'
        ? confirmOrder(text, node, `${nameOf(kind, guest)} - ${label}`, line(verb))
        : undefined,
    );
  const canStart = status === 'stopped' && !template;
  return [
    toolOf(text('start'), canStart ? lineOrder(node, line('start')) : undefined),
    asking(text('shutdown'), 'shutdown'),
    asking(text('reboot'), 'reboot'),
    asking(text('stop'), 'stop'),
    toolOf(text('migrate'), migrateOrder(viewer, guest, rows)),
    toolOf(text('manageHa'), status === 'unknown' ? undefined : addHaOrder(viewer, [guest])),
  ];
}
