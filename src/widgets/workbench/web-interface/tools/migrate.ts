/** The window Migrate: where to, in which mode, and what stands in the way. */

import type { GuestResourceRow, ResourceRow } from '../../../../shell/api/resources.ts';
import { kindOf } from '../../../../simulator/guests/kinds.ts';
import { migrationBlocker, migrationRefusal } from '../../../../simulator/migration/blockers.ts';
import { scanVolumes } from '../../../../simulator/migration/scan.ts';
import { problemText } from '../../../../simulator/migration/scan-texts.ts';
import { blockerText, migrationRefusalText } from '../../../../simulator/migration/texts.ts';
import type { MigrationOrder } from '../../../../simulator/migration/types.ts';
import { bytesText } from '../../../../simulator/os/amounts.ts';
import type { Form, Note, Order } from '../panel.ts';
import type { Viewer } from '../viewer.ts';
import { optionsFor } from './lines.ts';

function orderTo({ type, vmid, status }: GuestResourceRow, target: string): MigrationOrder {
  const moving = type === 'qemu' ? 'live' : 'restart';
  const way = status === 'running' ? moving : 'offline';
  return { vmid: String(vmid), target, way, withLocalDisks: true };
}

/** What the web interface asks the node before anybody may press the button. */
function notesTo(viewer: Viewer, guest: GuestResourceRow, target: string): Note[] {
  const { world, text } = viewer;
  const { node } = guest;
  const kind = kindOf(guest.type);
  const order = orderTo(guest, target);
  const refusal = migrationRefusal(world, node, kind, order);
  if (refusal) return [{ mark: 'error', text: migrationRefusalText(node, kind, order.vmid, refusal) }];
  const blocker = migrationBlocker(world, node, kind, order);
  if (blocker?.rule === 'migration.device')
    return [{ mark: 'error', text: text('localResources', { names: blocker.keys.join(', ') }) }];
  if (blocker) return [{ mark: 'error', text: blockerText(blocker) }];
  const { volumes, problems } = scanVolumes(world, node, kind, order);
  if (problems.length > 0) {
    return problems.map((problem) => {
      const isCdrom = problem.rule === 'migration.cdrom-drive' || problem.rule === 'migration.local-cdrom';
      return { mark: 'error', text: isCdrom ? text('localCdrom') : problemText(kind, problem) };
    });
  }
  return volumes
    .filter(({ isReplicated }) => !isReplicated)
    .map(({ volume, sizeBytes }) => ({
      mark: 'warning',
      text: text('localDisk', { volume, size: `(${bytesText(sizeBytes)})` }),
    }));
}

/** As the web interface asks for it: a running VM moves while it runs, with its local disks; a container restarts. */
function lineTo({ world }: Viewer, guest: GuestResourceRow, target: string): string {
  const kind = kindOf(guest.type);
  const order = orderTo(guest, target);
  const start = `${kind.tool} migrate ${guest.vmid} ${target}`;
  if (order.way === 'offline') return start;
  if (order.way === 'restart') return `${start} --restart`;
  const hasLocalDisks = scanVolumes(world, guest.node, kind, order).volumes.length > 0;
  return `${start} --online${hasLocalDisks ? ' --with-local-disks' : ''}`;
}

/** Undefined when there is nowhere to go, or nobody knows how the guest is. */
export function migrateOrder(
  viewer: Viewer,
  guest: GuestResourceRow,
  rows: readonly ResourceRow[],
): Order | undefined {
  const { text } = viewer;
  const { node, status, vmid, type } = guest;
  const targets = rows.flatMap((row) =>
    row.type === 'node' && row.node !== node && row.status === 'online' ? [row.node] : [],
  );
  const [first] = targets;
  if (first === undefined || status === 'unknown') return undefined;
  const modes = { live: 'Online', offline: 'Offline', restart: text('restartMode') };
  const form: Form = {
    title: `${text('migrate')} ${kindOf(type).noun} ${vmid}`,
    fields: [
      { kind: 'fact', name: 'source', label: text('sourceNode'), value: node },
      { kind: 'fact', name: 'mode', label: text('mode'), value: modes[orderTo(guest, first).way] },
      {
        kind: 'choice',
        name: 'target',
        label: text('targetNode'),
        value: first,
        options: optionsFor(targets),
      },
    ],
    submit: text('migrate'),
    notesFor: ({ target = '' }) => notesTo(viewer, guest, target),
    linesFor: ({ target = '' }) => [lineTo(viewer, guest, target)],
  };
  return { kind: 'ask', host: node, form };
}
