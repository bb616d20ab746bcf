/**
 * The dialogs that edit a guest's notes and its Hardware, Resources and Options pages. A table row's id is the
 * setting's key.
 */
import type { ShellWorld } from '../../../../shell/types.ts';
import { guestConfig, guestMemoryBytes, locateGuest } from '../../../../simulator/guests/config.ts';
import { attachedDisks } from '../../../../simulator/guests/disks.ts';
import type { GuestKind } from '../../../../simulator/guests/kinds.ts';
import { guestOption, guestOptions } from '../../../../simulator/settings/guest-options.ts';
import { isOn } from '../../../../simulator/settings/values.ts';
import { type Action, type Click, type Context, confirmation } from '../../action.ts';
import type { Field, Values } from '../../form.ts';
import type { Label } from '../../labels.ts';
import type { PageId } from '../../menus.ts';
import { cdromFields, cdromText, readCdrom } from './cdrom.ts';
import { deviceLabel, deviceName } from './devices.ts';
import { flagOption, guestRequest, readGuestCommand, selectedFile, selectedKind } from './guest.ts';
import { numberField, storageChoice, toggle, unsimulatedField } from './selectors.ts';

const DRIVES = ['ide0', 'ide1', 'ide2', 'ide3', 'sata0', 'sata1'];

/** The switches on the Options page that can be changed, with their labels. */
const SWITCHES: ReadonlyMap<string, Label> = new Map(
  Object.entries({ ...guestOptions('lxc'), ...guestOptions('qemu') }).flatMap(
    ([key, { type, label, setBy }]) => (type === 'boolean' && label && !setBy ? [[key, label] as const] : []),
  ),
);

function hasEditor(key: string): boolean {
  return key === 'memory' || key === 'cores' || SWITCHES.has(key);
}

/** Returns the guest's configuration with its pending changes applied. */
function nextConfig(context: Context): Values {
  const { config, pending } = selectedFile(context);
  return { ...config, ...pending };
}

function rowValue(context: Context): string | undefined {
  return nextConfig(context)[context.row ?? ''];
}

/** The subject and the fields of the selected row's dialog. The field that is sent has the row's name. */
function editor(context: Context, values: Values): [subject: string, ...fields: Field[]] {
  const { text, row = '' } = context;
  const config = nextConfig(context);
  const setting = (key: string) => config[key] ?? guestOption(key)?.default ?? '';
  const value = setting(row);
  const isVm = selectedKind(context).type === 'qemu';
  const shown = (name: string, label: string) => ({
    ...unsimulatedField(name, label),
    initial: setting(name),
  });
  const option = SWITCHES.get(row);
  if (option) return [text(option), toggle(row, text(option), isOn(value))];
  if (row === 'memory') {
    const memory = String(guestMemoryBytes(config) / 2 ** 20);
    const swapField = isVm ? [] : [shown('swap', `${text('swap')} (MiB)`)];
    return [text(row), numberField(row, `${text(row)} (MiB)`, memory, 16), ...swapField];
  }
  if (row !== 'cores') return [text('cdDrive'), ...cdromFields(context, values, readCdrom(value))];
  const field = numberField(row, text(row), value, 1, isVm ? 256 : 8192);
  return isVm ? [text('vmProcessors'), shown('sockets', text('sockets')), field] : ['CPU', field];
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

/**
 * Whether a configuration key holds a disk. If the guest or key does not exist yet, every drive except the usual
 * CD/DVD drive (`ide2`) counts as one.
 */
function holdsDisk(world: ShellWorld, vmid: string, key: string): boolean {
  const guest = locateGuest(world, vmid);
  const value = guest && guestConfig(world, guest.host, guest.type, vmid, guest.node)?.[key];
  return isDisk(key, value ?? (key === 'ide2' ? 'none' : 'storage:disk'));
}

type Change = Omit<Click, 'host' | 'resource'> | undefined;

function changeFor(kind: GuestKind, key: string, value: string): Change {
  if (key === 'description')
    return { page: 'summary', action: 'guest.notes', values: { description: value } };
  const page = SWITCHES.has(key) ? 'options' : hardwarePage(kind);
  const values = hasEditor(key)
    ? { [key]: value }
    : readCdrom(key === 'cdrom' ? `${value},media=cdrom` : value);
  const row = key === 'cdrom' ? 'ide2' : key;
  return values && value !== '' ? { page, row, action: 'guest.edit', values } : undefined;
}

export const editSetting: Action = {
  id: 'guest.edit',
  label: 'edit',
  needsRow: true,
  isEnabled: (context) => hasEditor(context.row ?? '') || readCdrom(rowValue(context) ?? '') !== undefined,
  form(context, values) {
    const { text } = context;
    const [subject, ...fields] = editor(context, values);
    return { title: `${text('edit')}: ${subject}`, fields, submit: text('ok') };
  },
  request(context, values) {
    const { row = '' } = context;
    return guestRequest(context, 'set', [], { [row]: values[row] ?? cdromText(values) });
  },
  recognize(command) {
    const given = readGuestCommand(command, 'set', {
      options: ['description', 'memory', 'cores', 'cdrom', ...DRIVES],
      switches: [...SWITCHES.keys()],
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

/**
 * The Remove button for a device. A disk is only detached and becomes an unused disk; removing that deletes its
 * volume.
 */
export const removeDevice: Action = {
  id: 'guest.remove-device',
  label: 'remove',
  needsRow: true,
  isEnabled: (context) => deviceLabel(context.row ?? '') !== undefined && rowValue(context) !== undefined,
  form(context) {
    const { text, row = '' } = context;
    const entry = deviceName(text, row, rowValue(context) ?? '');
    const question = text(isDiskRow(context) ? 'detachEntry' : 'removeEntry', { entry });
    return confirmation(context, row.startsWith('unused') ? `${question} ${text('erasesData')}` : question);
  },
  request: (context) => guestRequest(context, 'set', [], { delete: context.row ?? '' }),
  recognize(command, world) {
    const row = command.words.at(-1) ?? '';
    const given = readGuestCommand(command, 'set', { options: ['delete', row] });
    if (!given || !deviceLabel(row) || Object.keys(given.options).join() !== row) return undefined;
    if (given.kind.type === 'lxc' && row.startsWith('net')) return undefined;
    const action = holdsDisk(world, given.vmid, row) ? 'guest.detach' : 'guest.remove-device';
    return [{ ...given.place, page: hardwarePage(given.kind), row, action }];
  },
};

/** The Remove button as it appears while a disk is selected, labelled Detach. */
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
        { ...storageChoice(context, 'storage', 'images'), label: text('moveTarget'), initial: '' },
        toggle('delete', text('deleteSource')),
      ],
      submit: text('moveDisk'),
    };
  },
  request: (context, values) =>
    guestRequest(context, 'disk move', [context.row ?? '', values.storage ?? ''], {
      delete: flagOption(values.delete),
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
