/** A VM's Hardware page, a container's Resources page, and the Options page of both. */
import { type Context, isEnabled } from '../../../../../course/web-interface/action.ts';
import { DEVICES, deviceName } from '../../../../../course/web-interface/actions/guests/devices.ts';
import { selectedFile, selectedId } from '../../../../../course/web-interface/actions/guests/guest.ts';
import {
  detachDisk,
  editSetting,
  isDiskRow,
  moveDisk,
  removeDevice,
} from '../../../../../course/web-interface/actions/guests/settings.ts';
import { CONTROLLERS } from '../../../../../course/web-interface/actions/guests/vm-tabs.ts';
import { itemsOf } from '../../../../../course/web-interface/form.ts';
import type { Label, LabelText } from '../../../../../course/web-interface/labels.ts';
import { type GuestConfig, guestCores, guestMemoryBytes } from '../../../../../simulator/guests/config.ts';
import { bytesText } from '../../../../../simulator/os/format.ts';
import type { Part, Row, Tool } from '../../panel.ts';

/** A setting's key, its name and its value. */
type Setting = readonly [key: string, name: string, value: string];
type Tools = (context: Context) => readonly Tool[];
type Settings = (config: GuestConfig) => readonly Setting[];

function devices(text: LabelText, config: GuestConfig): Setting[] {
  const entries = Object.entries(config).sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  return DEVICES.flatMap(([pattern]) =>
    entries
      .filter(([key]) => pattern.test(key))
      .map(([key, value]): Setting => [key, deviceName(text, key, value), value]),
  );
}

/**
 * Builds a table of guest settings. A change that is pending until the guest's next start is shown after the current
 * value.
 */
function settingsTable(context: Context, title: Label, settings: Settings, rowTools: Tools): Part[] {
  const { text } = context;
  const { config, pending = {} } = selectedFile(context);
  const deleted = itemsOf(pending.delete?.replaceAll('!', ''));
  const currentValues = new Map(settings(config).map(([key, , value]) => [key, value]));
  const rows = settings({ ...config, ...pending }).map(([id, name, value]): Row => {
    const next = deleted.includes(id) ? '-' : value;
    const now = currentValues.get(id) ?? '-';
    const cell = { text: `${now} (${text('pending')}: ${next})`, mark: 'warning' } as const;
    return { id, cells: [name, now === next ? now : cell] };
  });
  const tools = rowTools(context);
  return [{ kind: 'table', title: text(title), hidesTitle: true, rows, tools, rowTools, open: editSetting }];
}

/**
 * The Edit button for the selected row. Proxmox VE can edit every row, but for most the button is marked as not
 * simulated.
 */
function editTool(context: Context): Tool {
  return context.row === undefined || isEnabled(editSetting, context)
    ? editSetting
    : { label: context.text('edit') };
}

function deviceTools(context: Context, ...extraTools: readonly Tool[]): Tool[] {
  const { text } = context;
  const remove = isDiskRow(context) && context.row !== 'rootfs' ? detachDisk : removeDevice;
  return [{ label: text('add') }, remove, editTool(context), ...extraTools, { label: text('revert') }];
}

export function hardwarePage(context: Context): Part[] {
  const { text } = context;
  const defaultText = (name: string) => `${text('default')} (${name})`;
  const settings: Settings = (config) => {
    const { sockets = 1, cores = 1, cpu, bios, vga, machine, scsihw = '' } = config;
    const processors = `${guestCores(config)} (${sockets} sockets, ${cores} cores)${cpu ? ` [${cpu}]` : ''}`;
    return [
      ['memory', text('memory'), bytesText(guestMemoryBytes(config))],
      ['cores', text('vmProcessors'), processors],
      ['bios', 'BIOS', bios === 'ovmf' ? 'OVMF (UEFI)' : defaultText('SeaBIOS')],
      ['vga', text('display'), vga ?? text('default')],
      ['machine', text('machine'), machine ?? defaultText('i440fx')],
      ['scsihw', text('scsiController'), CONTROLLERS[scsihw] ?? defaultText('LSI 53C895A')],
      ...devices(text, config),
    ];
  };
  const resize: Tool = { label: text('resize'), menu: 'diskAction' };
  return settingsTable(context, 'page.hardware', settings, (row) => deviceTools(row, moveDisk, resize));
}

export function resourcesPage(context: Context): Part[] {
  const { text } = context;
  const settings: Settings = (config) => [
    ['memory', text('memory'), bytesText(guestMemoryBytes(config))],
    ['swap', text('swap'), bytesText(Number(config.swap ?? 512) * 2 ** 20)],
    ['cores', text('cores'), config.cores ?? text('unlimited')],
    ['rootfs', text('rootDisk'), config.rootfs ?? ''],
    ...devices(text, config).filter(([key]) => !key.startsWith('net')),
  ];
  return settingsTable(context, 'page.resources', settings, (row) =>
    deviceTools(row, { label: text('volumeAction') }),
  );
}

export function optionsPage(context: Context): Part[] {
  const { text, selected } = context;
  const isVm = selected?.type === 'qemu';
  const yesOrNo = (value: string | undefined) => text(value === '1' ? 'yes' : 'no');
  const settings: Settings = (config) => [
    ...(isVm ? [['name', text('name'), config.name ?? `VM ${selectedId(context)}`] as const] : []),
    ['onboot', text('startAtBoot'), yesOrNo(config.onboot)],
    ['startup', text('startupOrder'), config.startup ?? 'order=any'],
    ['ostype', text('osType'), config.ostype ?? 'other'],
    isVm
      ? ['boot', text('bootOrder'), config.boot?.replace('order=', '').replaceAll(';', ', ') || '-']
      : ['unprivileged', text('unprivileged'), yesOrNo(config.unprivileged)],
    ['protection', text('protection'), yesOrNo(config.protection)],
  ];
  return settingsTable(context, 'page.options', settings, (row) => [
    editTool(row),
    { label: text('revert') },
  ]);
}
