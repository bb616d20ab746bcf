/** Add, Edit and Remove of HA resources, as `ha-manager` does them. */
import { type HaResourceRow, haResourceRows } from '../../../../shell/api/ha.ts';
import { areGroupsRules, haGroupRows } from '../../../../shell/api/ha-rules.ts';
import type { GuestResourceRow } from '../../../../shell/api/resources.ts';
import { quorumView } from '../../../../simulator/quorum/views.ts';
import type { Field, Form, FormValues, Note, Order, Tool } from '../panel.ts';
import { labelOf } from '../tree/item.ts';
import { isAtLeast, type Viewer } from '../viewer.ts';
import { optionsFor, optionsText, removeTool, rowTool } from './lines.ts';

const STATES = ['started', 'stopped', 'ignored', 'disabled'];
const ENOUGH_VOTES = 3;
/** English in every language, as Proxmox VE has it. */
const TOO_FEW_VOTES = 'At least three quorum votes are recommended for reliable HA.';
const DEFAULTS: FormValues = {
  state: 'started',
  max_restart: '1',
  max_relocate: '1',
  comment: '',
  group: '',
  failback: '1',
};

export function sidOf({ type, vmid }: Pick<GuestResourceRow, 'type' | 'vmid'>): string {
  return `${type === 'qemu' ? 'vm' : 'ct'}:${vmid}`;
}

/** The settings of a resource, with the defaults where it has none. */
function settingsOf(row?: HaResourceRow): FormValues {
  const settings: Readonly<Record<string, string | number>> = { ...DEFAULTS, ...row };
  return Object.fromEntries(Object.keys(DEFAULTS).map((name) => [name, String(settings[name])]));
}

/** Proxmox VE 7 and 8 have groups, 9 has rules and a switch in their place. */
function settingFields(viewer: Viewer, settings: FormValues): Field[] {
  const { world, host, text } = viewer;
  const value = (name: string) => settings[name] ?? '';
  const limit = { kind: 'number', minimum: 0, maximum: 10 } as const;
  const groups = areGroupsRules(world, host) ? [] : haGroupRows(world, host);
  const groupOptions = ['', ...groups.map(({ group = '' }) => group)];
  const group: Field = {
    kind: 'choice',
    name: 'group',
    label: text('group'),
    value: value('group'),
    options: groupOptions.map((name) => ({ value: name, label: name || text('none') })),
  };
  const failback: Field = { kind: 'switch', name: 'failback', label: 'Failback', value: value('failback') };
  return [
    { ...limit, name: 'max_restart', label: text('maxRestart'), value: value('max_restart') },
    { ...limit, name: 'max_relocate', label: text('maxRelocate'), value: value('max_relocate') },
    isAtLeast(viewer, '9') ? failback : group,
    {
      kind: 'choice',
      name: 'state',
      label: text('requestState'),
      value: value('state'),
      options: optionsFor(STATES),
    },
    { kind: 'text', name: 'comment', label: text('comment'), value: value('comment') },
  ];
}

function votesNotes({ world, host }: Viewer): Note[] {
  const votes = quorumView(world, host)?.totalVotes ?? 0;
  return votes < ENOUGH_VOTES ? [{ mark: 'warning', text: TOO_FEW_VOTES }] : [];
}

/** Makes a guest highly available: one of several, or the one given. */
export function addHaOrder(viewer: Viewer, guests: readonly GuestResourceRow[]): Order | undefined {
  const { world, host, text } = viewer;
  const known = new Set(haResourceRows(world, host).map(({ sid }) => sid));
  const free = guests.filter((guest) => !known.has(sidOf(guest)) && !guest.template);
  const [first] = free;
  if (first === undefined) return undefined;
  const before = settingsOf();
  const form: Form = {
    title: `${text('add')}: ${text('haResource')}`,
    fields: [
      {
        kind: 'choice',
        name: 'sid',
        label: 'VM',
        value: sidOf(first),
        options: free.map((guest) => ({ value: sidOf(guest), label: labelOf(guest) })),
      },
      ...settingFields(viewer, before),
    ],
    submit: text('add'),
    notesFor: () => votesNotes(viewer),
    linesFor: ({ sid = '', ...settings }) => [`ha-manager add ${sid}${optionsText(settings, before)}`],
  };
  return { kind: 'ask', host, form };
}

/** Changes what HA is to do with a resource. */
function editHaOrder(viewer: Viewer, sid: string): Order | undefined {
  const { world, host, text } = viewer;
  const row = haResourceRows(world, host).find((one) => one.sid === sid);
  if (row === undefined) return undefined;
  const before = settingsOf(row);
  const form: Form = {
    title: `${text('edit')}: ${sid}`,
    fields: settingFields(viewer, before),
    submit: text('ok'),
    linesFor: (settings) => [`ha-manager set ${sid}${optionsText(settings, before)}`],
  };
  return { kind: 'ask', host, form };
}

/** The buttons above the resources. */
export function haTools(viewer: Viewer, guests: readonly GuestResourceRow[]): Tool[] {
  const { text } = viewer;
  return [
    { label: text('add'), orderFor: () => addHaOrder(viewer, guests) },
    rowTool(text('edit'), (sid) => editHaOrder(viewer, sid)),
    removeTool(viewer, 'ha-manager remove'),
  ];
}
