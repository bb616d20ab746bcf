/** Changes to a guest on its Hardware, Resources and Options pages, and its notes. A row's id is the setting's key. */
import type { ShellWorld } from '../../../../shell/types.ts';
import { guestConfig, locateGuest } from '../../../../simulator/guests/config.ts';
import { attachedDisks } from '../../../../simulator/guests/disks.ts';
import type { GuestKind } from '../../../../simulator/guests/kinds.ts';
import { type Action, type Click, type Context, confirmation } from '../../action.ts';
import type { Field, Values } from '../../form.ts';
import type { Label } from '../../labels.ts';
import type { PageId } from '../../menus.ts';
import { cdromFields, cdromText, readCdrom } from './cdrom.ts';
import { guestRequest, ifSet, readGuestCommand, selectedFile, selectedKind } from './guest.ts';
import { count, storageChoice, toggle } from './selectors.ts';

const DRIVES = ['ide0', 'ide1', 'ide2', 'ide3', 'sata0', 'sata1'];
const DEVICE = /^(?:ide|sata|scsi|virtio|net|hostpci|usb|serial|unused|mp|efidisk|tpmstate)\d+$/;

interface Editor {
  readonly label: Label;
  readonly isOption?: boolean;
  /** Its field has the name of the setting. */
  readonly field: (label: string, value: string | undefined) => Field;
}

const EDITORS: Readonly<Record<string, Editor>> = {
  memory: { label: 'memory', field: (label, value = '512') => count('memory', `${label} (MiB)`, value, 16) },
  cores: { label: 'cores', field: (label, value = '1') => count('cores', label, value, 1, 256) },
  onboot: {
    label: 'startAtBoot',
    isOption: true,
    field: (label, value) => toggle('onboot', label, value === '1'),
  },
  protection: {
    label: 'protection',
    isOption: true,
    field: (label, value) => toggle('protection', label, value === '1'),
  },
};

/** The value that the selected row has, or will have after the next start. */
function rowValue(context: Context): string | undefined {
  const { config, pending } = selectedFile(context);
  return { ...config, ...pending }[context.row ?? ''];
}

function hardwarePage({ type }: GuestKind): PageId {
  return type === 'qemu' ? 'hardware' : 'resources';
}

function isDisk(key: string, value: string | undefined): boolean {
  return value !== undefined && attachedDisks({ [key]: value }).length > 0;
}

export function isDiskRow(context: Context): boolean {
  return isDisk(context.row ?? '', rowValue(context));
}

/** Where the guest does not exist yet, every drive but the usual CD/DVD drive counts as a disk. */
function holdsDisk(world: ShellWorld, vmid: string, key: string): boolean {
  const guest = locateGuest(world, vmid);
  const value = guest && guestConfig(world, guest.host, guest.type, vmid, guest.node)?.[key];
  return isDisk(key, value ?? (key === 'ide2' ? 'none' : 'storage:disk'));
}

type Change = Omit<Click, 'host' | 'resource'> | undefined;

function changeFor(kind: GuestKind, key: string, value: string): Change {
  if (key === 'description')
    return { page: 'summary', action: 'guest.notes', values: { description: value } };
  const editor = EDITORS[key];
  const page = editor?.isOption ? 'options' : hardwarePage(kind);
  const values = editor ? { [key]: value } : readCdrom(key === 'cdrom' ? `${value},media=cdrom` : value);
  const row = key === 'cdrom' ? 'ide2' : key;
  return values && value !== '' ? { page, row, action: 'guest.edit', values } : undefined;
}

export const editSetting: Action = {
  id: 'guest.edit',
  label: 'edit',
  needsRow: true,
  isEnabled: (context) => (EDITORS[context.row ?? ''] ?? readCdrom(rowValue(context) ?? '')) !== undefined,
  form(context, values) {
    const { text, row = '' } = context;
    const editor = EDITORS[row];
    const label = text(editor?.label ?? 'cdDrive');
    const value = rowValue(context);
    return {
      title: `${text('edit')}: ${label}`,
      fields: editor ? [editor.field(label, value)] : cdromFields(context, values, readCdrom(value ?? '')),
      submit: text('ok'),
    };
  },
  request(context, values) {
    const { row = '' } = context;
    return guestRequest(context, 'set', [], { [row]: values[row] ?? cdromText(values) });
  },
  recognize(command) {
    const given = readGuestCommand(command, 'set', {
      options: ['description', 'memory', 'cores', 'cdrom', ...DRIVES],
      switches: ['onboot', 'protection'],
    });
    if (!given) return undefined;
    const changes = Object.entries(given.options).map(([key, value]) => changeFor(given.kind, key, value));
    if (changes.length === 0 || changes.includes(undefined)) return undefined;
    return changes.map((change) => ({ ...given.place, ...change }));
  },
};

export const editNotes: Action = {
  id: 'guest.notes',
  label: 'edit',
  section: 'page.notes',
  form(context) {
    const { text } = context;
    const initial = selectedFile(context).config.description?.trim() ?? '';
    return {
      title: text('page.notes'),
      fields: [{ kind: 'lines', name: 'description', label: text('page.notes'), initial }],
      submit: text('ok'),
    };
  },
  request: (context, { description = '' }) =>
    guestRequest(context, 'set', [], description === '' ? { delete: 'description' } : { description }),
  recognize(command) {
    const given = readGuestCommand(command, 'set', { options: ['delete', 'description'] });
    if (given?.options.description === undefined) return undefined;
    return [{ ...given.place, page: 'summary', action: 'guest.notes', values: given.options }];
  },
};

/** A detached disk stays as an unused one. Removing that deletes its volume. */
export const removeDevice: Action = {
  id: 'guest.remove-device',
  label: 'remove',
  needsRow: true,
  isEnabled: (context) => DEVICE.test(context.row ?? '') && rowValue(context) !== undefined,
  form(context) {
    const { text, row: entry = '' } = context;
    const question = text(isDiskRow(context) ? 'detachEntry' : 'removeEntry', { entry });
    return confirmation(context, entry.startsWith('unused') ? `${question} ${text('erasesData')}` : question);
  },
  request: (context) => guestRequest(context, 'set', [], { delete: context.row ?? '' }),
  recognize(command, world) {
    const row = command.words.at(-1) ?? '';
    const given = readGuestCommand(command, 'set', { options: ['delete', row] });
    if (!given || !DEVICE.test(row) || Object.keys(given.options).join() !== row) return undefined;
    if (given.kind.type === 'lxc' && row.startsWith('net')) return undefined;
    const action = holdsDisk(world, given.vmid, row) ? 'guest.detach' : 'guest.remove-device';
    return [{ ...given.place, page: hardwarePage(given.kind), row, action }];
  },
};

/** The same button while a disk is selected. */
export const detachDisk: Action = { ...removeDevice, id: 'guest.detach', label: 'detach' };

export const moveDisk: Action = {
  id: 'guest.move-disk',
  label: 'moveStorage',
  menu: 'diskAction',
  needsRow: true,
  showsTask: true,
  isEnabled: (context) => selectedKind(context).type === 'qemu' && isDiskRow(context),
  form(context) {
    const { text, row = '' } = context;
    return {
      title: text('moveDisk'),
      fields: [
        { kind: 'fact', name: 'disk', label: text('disk'), initial: row },
        { ...storageChoice(context, 'storage', 'images'), label: text('targetStorage'), initial: '' },
        toggle('delete', text('deleteSource')),
      ],
      submit: text('moveDisk'),
    };
  },
  request: (context, values) =>
    guestRequest(context, 'disk move', [context.row ?? '', values.storage ?? ''], {
      delete: ifSet(values.delete),
    }),
  recognize(command) {
    // Here `--delete` is a switch, not a list of settings, so it is read under another name.
    const words = command.words.map((word) => word.replace(/^--?delete\b/, '--source'));
    const given = readGuestCommand({ ...command, words }, 'disk move', { operands: 2, switches: ['source'] });
    if (given?.kind.type !== 'qemu') return undefined;
    const [row, storage = ''] = given.operands;
    const values: Values = given.options.source === '1' ? { storage, delete: '1' } : { storage };
    return [{ ...given.place, page: 'hardware', row, action: 'guest.move-disk', values }];
  },
};
