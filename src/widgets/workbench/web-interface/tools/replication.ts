/** Add, Edit, Remove and Schedule now of replication jobs, as `pvesr` does them. */
import { type ReplicationJobRow, replicationJobRows } from '../../../../shell/api/replication.ts';
import type { GuestResourceRow, ResourceRow } from '../../../../shell/api/resources.ts';
import { DEFAULT_SCHEDULE } from '../../../../simulator/replication/jobs.ts';
import type { Field, Form, FormValues, Order, Tool } from '../panel.ts';
import { isGuest, labelOf } from '../tree/item.ts';
import type { Viewer } from '../viewer.ts';
import { freeId, lineOrder, optionsFor, optionsText, removeTool, rowTool } from './lines.ts';

function settingsOf(job?: ReplicationJobRow): FormValues {
  const { schedule = '', rate, comment = '', disable } = job ?? {};
  return { schedule, rate: rate === undefined ? '' : String(rate), comment, disable: disable ? '1' : '0' };
}

/** The switch says Enabled, the option `disable`. */
function optionsOf({ enabled, ...values }: FormValues, before: FormValues): string {
  return optionsText({ ...values, disable: enabled === '0' ? '1' : '0' }, before);
}

function settingFields({ text }: Viewer, settings: FormValues): Field[] {
  const value = (name: string) => settings[name] ?? '';
  return [
    {
      kind: 'text',
      name: 'schedule',
      label: text('schedule'),
      value: value('schedule'),
      placeholder: `${DEFAULT_SCHEDULE} - ${text('everyMinutes', { count: 15 })}`,
    },
    {
      kind: 'text',
      name: 'rate',
      label: `${text('rateLimit')} (MB/s)`,
      value: value('rate'),
      placeholder: text('unlimited'),
      pattern: '[0-9]+([.][0-9]+)?',
    },
    { kind: 'text', name: 'comment', label: text('comment'), value: value('comment') },
    {
      kind: 'switch',
      name: 'enabled',
      label: text('enabled'),
      value: value('disable') === '1' ? '0' : '1',
    },
  ];
}

/** A new job for one of these guests; undefined when there is none, or no node to copy to. */
function addJobOrder(
  viewer: Viewer,
  rows: readonly ResourceRow[],
  only?: GuestResourceRow,
): Order | undefined {
  const { world, host, text } = viewer;
  const guests = only ? [only] : rows.filter(isGuest);
  const [first] = guests;
  const targets = rows.flatMap((row) => (row.type === 'node' && row.node !== only?.node ? [row.node] : []));
  const target = targets.find((node) => node !== first?.node);
  if (first === undefined || target === undefined) return undefined;
  const before = settingsOf();
  const form: Form = {
    title: `${text('create')}: ${text('replicationJob')}`,
    fields: [
      {
        kind: 'choice',
        name: 'guest',
        label: 'CT/VM ID',
        value: String(first.vmid),
        options: guests.map((guest) => ({ value: String(guest.vmid), label: labelOf(guest) })),
      },
      {
        kind: 'choice',
        name: 'target',
        label: text('target'),
        value: target,
        options: optionsFor(targets),
      },
      ...settingFields(viewer, before),
    ],
    submit: text('create'),
    linesFor: ({ guest = '', target: to = '', ...settings }) => {
      const taken = replicationJobRows(world, host).map(({ id }) => id);
      return [`pvesr create-local-job ${freeId(guest, 0, taken)} ${to}${optionsOf(settings, before)}`];
    },
  };
  return { kind: 'ask', host, form };
}

function editJobOrder(viewer: Viewer, id: string): Order | undefined {
  const { world, host, text } = viewer;
  const job = replicationJobRows(world, host).find((one) => one.id === id);
  if (job === undefined) return undefined;
  const before = settingsOf(job);
  const form: Form = {
    title: `${text('edit')}: ${text('replicationJob')} ${id}`,
    fields: settingFields(viewer, before),
    submit: text('ok'),
    linesFor: (settings) => [`pvesr update ${id}${optionsOf(settings, before)}`],
  };
  return { kind: 'ask', host, form };
}

/** The buttons above jobs: of all guests, or of one. Only a node and a guest can have a job run at once. */
export function replicationTools(
  viewer: Viewer,
  rows: readonly ResourceRow[],
  of: { readonly node?: string; readonly guest?: GuestResourceRow } = {},
): Tool[] {
  const { text } = viewer;
  const { node, guest } = of;
  return [
    { label: text('add'), orderFor: () => addJobOrder(viewer, rows, guest) },
    rowTool(text('edit'), (id) => editJobOrder(viewer, id)),
    removeTool(viewer, 'pvesr delete'),
    ...(node === undefined
      ? []
      : [rowTool(text('scheduleNow'), (id) => lineOrder(node, `pvesr schedule-now ${id}`))]),
  ];
}
