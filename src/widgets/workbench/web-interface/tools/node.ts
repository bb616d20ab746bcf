/** The buttons of a node, and the window Create VM. */
import { nextFreeVmid } from '../../../../shell/api/guests.ts';
import type { NodeResourceRow, ResourceRow } from '../../../../shell/api/resources.ts';
import { storageStatusRows } from '../../../../shell/api/storage.ts';
import { shellQuoted } from '../../../../shell/programs/core/shell-quote.ts';
import type { Form, Order, Tool } from '../panel.ts';
import type { Viewer } from '../viewer.ts';
import { confirmOrder, optionsFor, toolOf } from './lines.ts';

/** Reboot and Shutdown; a node that is silent does neither. */
export function nodeTools({ text }: Viewer, { node, status }: NodeResourceRow): Tool[] {
  const asking = (label: string, line: string) =>
    toolOf(
      label,
      status === 'online' ? confirmOrder(text, node, text('confirmNode', { label, node }), line) : undefined,
    );
  return [asking(text('reboot'), 'reboot'), asking(text('shutdown'), 'poweroff')];
}

/** Storages of a node that can hold disks of VMs. */
function diskStorages({ world }: Viewer, node: string): string[] {
  return storageStatusRows(world, node)
    .filter(({ active, content }) => active === 1 && content.split(',').includes('images'))
    .map(({ storage }) => storage);
}

/** A VM with one disk and one network card, on one of the nodes that answer. */
export function createVmOrder(viewer: Viewer, rows: readonly ResourceRow[], node: string): Order | undefined {
  const { world, host, text } = viewer;
  const nodes = rows.flatMap((row) => (row.type === 'node' && row.status === 'online' ? [row.node] : []));
  if (!nodes.includes(node)) return undefined;
  const storages = [...new Set(nodes.flatMap((one) => diskStorages(viewer, one)))];
  const number = { kind: 'number', minimum: 1 } as const;
  const form: Form = {
    title: `${text('create')}: ${text('virtualMachine')}`,
    fields: [
      {
        kind: 'choice',
        name: 'node',
        label: text('node'),
        value: node,
        options: optionsFor(nodes),
      },
      { ...number, name: 'vmid', label: 'VM ID', value: String(nextFreeVmid(world, host)), minimum: 100 },
      {
        kind: 'text',
        name: 'name',
        label: text('name'),
        value: '',
        pattern: '[a-zA-Z0-9]([a-zA-Z0-9.\\-]*[a-zA-Z0-9])?',
      },
      {
        kind: 'choice',
        name: 'storage',
        label: text('storage'),
        value: storages.find((storage) => storage !== 'local') ?? 'local',
        options: optionsFor(storages),
      },
      { ...number, name: 'size', label: `${text('diskSize')} (GiB)`, value: '32' },
      { ...number, name: 'cores', label: text('cores'), value: '1' },
      { ...number, name: 'memory', label: `${text('memory')} (MiB)`, value: '2048', minimum: 16 },
      { kind: 'switch', name: 'start', label: text('startAfterCreated'), value: '0' },
    ],
    submit: text('create'),
    notesFor: ({ node: on = '', storage = '' }) =>
      diskStorages(viewer, on).includes(storage)
        ? []
        : [{ mark: 'error', text: text('storageNotThere', { storage, node: on }) }],
    hostFor: ({ node: on = node }) => on,
    linesFor: ({ vmid, name, storage, size, cores, memory, start }) => [
      [
        `qm create ${vmid}`,
        ...(name ? [`--name ${shellQuoted(name)}`] : []),
        `--memory ${memory} --cores ${cores}`,
        `--scsihw virtio-scsi-single --scsi0 ${storage}:${size} --net0 virtio,bridge=vmbr0`,
        ...(start === '1' ? ['--start 1'] : []),
      ].join(' '),
    ],
  };
  return { kind: 'ask', host: node, form };
}
