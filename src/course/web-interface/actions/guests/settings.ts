/**
 * The buttons that edit a guest's notes and its Hardware, Resources and Options pages.
 *
 * Each button is an `Action`: `form` builds its dialog, and `request` turns the entered values into a `qm` or `pct`
 * command. `recognize` does the reverse, so that a solution written as commands can be shown as clicks.
 * These pages are tables with one setting per row, and `context.row` is the selected setting's key, such as `memory`.
 */
import type { ShellWorld } from '#shell/types.ts';
import { guestConfig, guestMemoryBytes, locateGuest } from '#simulator/guests/config.ts';
import { attachedDisks } from '#simulator/guests/disks.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { guestOption, guestOptions } from '#simulator/settings/guest-options.ts';
import { isOn } from '#simulator/settings/values.ts';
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

/** Whether the setting is edited in a single field, unlike a CD/DVD drive. */
function hasSingleField(key: string): boolean {
  return key === 'memory' || key === 'cores' || SWITCHES.has(key);
}

/** Returns the guest's configuration with the changes that wait for its next start. */
function configWithPending(context: Context): Values {
  const { config, pending } = selectedFile(context);
  return { ...config, ...pending };
}

function rowValue(context: Context): string | undefined {
  return configWithPending(context)[context.row ?? ''];
}

interface EditDialog {
  /** What follows "Edit:" in the title. */
  readonly subject: string;
  readonly fields: readonly Field[];
}

/** The dialog for the selected setting. Except for a CD/DVD drive, the field that is sent is named like the key. */
function editDialog(context: Context, values: Values): EditDialog {
  const { text, row: key = '' } = context;
  const config = configWithPending(context);
  const currentValue = (name: string) => config[name] ?? guestOption(name)?.default ?? '';
  const unsimulatedSetting = (name: string, label: string) => ({
    ...unsimulatedField(name, label),
    initial: currentValue(name),
  });
  const isVm = selectedKind(context).type === 'qemu';
  const switchLabel = SWITCHES.get(key);
  if (switchLabel) {
    const subject = text(switchLabel);
    return { subject, fields: [toggle(key, subject, isOn(currentValue(key)))] };
  }
  if (key === 'memory') {
    const mebibytes = String(guestMemoryBytes(config) / 2 ** 20);
    const memory = numberField(key, `${text(key)} (MiB)`, mebibytes, 16);
    const swap = unsimulatedSetting('swap', `${text('swap')} (MiB)`);
    return { subject: text(key), fields: isVm ? [memory] : [memory, swap] };
  }
  if (key === 'cores') {
    const cores = numberField(key, text(key), currentValue(key), 1, isVm ? 256 : 8192);
    if (!isVm) return { subject: 'CPU', fields: [cores] };
    return { subject: text('vmProcessors'), fields: [unsimulatedSetting('sockets', text('sockets')), cores] };
  }
  return { subject: text('cdDrive'), fields: cdromFields(context, values, readCdrom(currentValue(key))) };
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

/** The click that gives one setting this value, or undefined if no dialog can. */
function clickToSet(
  kind: GuestKind,
  key: string,
  value: string,
): Omit<Click, 'host' | 'resource'> | undefined {
  if (key === 'description')
    return { page: 'summary', action: 'guest.notes', values: { description: value } };
  const page = SWITCHES.has(key) ? 'options' : hardwarePage(kind);
  const values = hasSingleField(key)
    ? { [key]: value }
    : readCdrom(key === 'cdrom' ? `${value},media=cdrom` : value);
  const row = key === 'cdrom' ? 'ide2' : key;
  return values && value !== '' ? { page, row, action: 'guest.edit', values } : undefined;
}

export const editSetting: Action = {
  id: 'guest.edit',
  label: 'edit',
  needsRow: true,
  isEnabled: (context) =>
    hasSingleField(context.row ?? '') || readCdrom(rowValue(context) ?? '') !== undefined,
  form(context, values) {
    const { text } = context;
    const { subject, fields } = editDialog(context, values);
    return { title: `${text('edit')}: ${subject}`, fields, submit: text('ok') };
  },
  request(context, values) {
    const { row = '' } = context;
    return guestRequest(context, 'set', [], { [row]: values[row] ?? cdromText(values) });
  },
  recognize(command) {
    const parsed = readGuestCommand(command, 'set', {
      options: ['description', 'memory', 'cores', 'cdrom', ...DRIVES],
      switches: [...SWITCHES.keys()],
    });
    if (!parsed) return undefined;
    const clicks = Object.entries(parsed.options).map(([key, value]) => clickToSet(parsed.kind, key, value));
    if (clicks.length === 0 || clicks.includes(undefined)) return undefined;
    return clicks.map((click) => ({ ...parsed.place, ...click }));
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
    const parsed = readGuestCommand(command, 'set', { options: ['delete', 'description'] });
    if (parsed?.options.description === undefined) return undefined;
    return [{ ...parsed.place, page: 'summary', action: 'guest.notes', values: parsed.options }];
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
    const parsed = readGuestCommand(command, 'set', { options: ['delete', row] });
    if (!parsed || !deviceLabel(row) || Object.keys(parsed.options).join() !== row) return undefined;
    if (parsed.kind.type === 'lxc' && row.startsWith('net')) return undefined;
    const action = holdsDisk(world, parsed.vmid, row) ? 'guest.detach' : 'guest.remove-device';
    return [{ ...parsed.place, page: hardwarePage(parsed.kind), row, action }];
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
    const parsed = readGuestCommand({ ...command, words }, 'disk move', {
      operands: 2,
      switches: ['source'],
    });
    if (parsed?.kind.type !== 'qemu') return undefined;
    const [row, storage = ''] = parsed.operands;
    const values: Values = parsed.options.source === '1' ? { storage, delete: '1' } : { storage };
    return [{ ...parsed.place, page: 'hardware', row, action: 'guest.move-disk', values }];
  },
};
