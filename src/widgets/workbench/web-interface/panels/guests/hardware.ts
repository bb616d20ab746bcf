/** A VM's Hardware page, a container's Resources page, and the Options page of both. */
import { type Context, isEnabled } from '#course/web-interface/action.ts';
import { deviceLabel, deviceName } from '#course/web-interface/actions/guests/devices.ts';
import { selectedFile, selectedId } from '#course/web-interface/actions/guests/guest.ts';
import {
  detachDisk,
  editSetting,
  isDiskRow,
  moveDisk,
  removeDevice,
} from '#course/web-interface/actions/guests/settings.ts';
import { CONTROLLERS } from '#course/web-interface/actions/guests/vm-tabs.ts';
import type { Label, LabelText } from '#course/web-interface/labels.ts';
import { type GuestConfig, guestCores, guestMemoryBytes } from '#simulator/guests/config.ts';
import { bootOrder } from '#simulator/guests/vm-boot.ts';
import { bytesText } from '#simulator/os/format.ts';
import { CONTAINER_OPTIONS, type GuestType, guestOptions } from '#simulator/settings/guest-options.ts';
import { isOn, splitList } from '#simulator/settings/values.ts';
import type { Part, Row, Tool } from '../../panel.ts';

/** A setting's key, its name and its value. */
type Setting = readonly [key: string, name: string, value: string];
type Tools = (context: Context) => readonly Tool[];
type Settings = (config: GuestConfig) => readonly Setting[];

function devices(text: LabelText, type: GuestType, config: GuestConfig): Setting[] {
  const entries = Object.entries(config).sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }));
  const labels = new Set(Object.values(guestOptions(type)).flatMap(({ label }) => label ?? []));
  return [...labels].flatMap((label) =>
    entries
      .filter(([key]) => deviceLabel(key) === label)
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
  const deleted = splitList(pending.delete?.replaceAll('!', ''));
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
      ...devices(text, 'qemu', config),
    ];
  };
  const resize: Tool = { label: text('resize'), menu: 'diskAction' };
  return settingsTable(context, 'page.hardware', settings, (row) => deviceTools(row, moveDisk, resize));
}

export function resourcesPage(context: Context): Part[] {
  const { text } = context;
  const settings: Settings = (config) => [
    ['memory', text('memory'), bytesText(guestMemoryBytes(config))],
    ['swap', text('swap'), bytesText(Number(config.swap ?? CONTAINER_OPTIONS.swap.default) * 2 ** 20)],
    ['cores', text('cores'), config.cores ?? text('unlimited')],
    ['rootfs', text('rootDisk'), config.rootfs ?? ''],
    ...devices(text, 'lxc', config).filter(([key]) => !key.startsWith('net')),
  ];
  return settingsTable(context, 'page.resources', settings, (row) =>
    deviceTools(row, { label: text('volumeAction') }),
  );
}

export function optionsPage(context: Context): Part[] {
  const { text, selected } = context;
  const options = Object.entries(guestOptions(selected?.type === 'qemu' ? 'qemu' : 'lxc'));
  const settings: Settings = (config) => {
    const boot = bootOrder(config).join(', ') || config.boot;
    const shown: Partial<GuestConfig> = {
      name: `VM ${selectedId(context)}`,
      startup: 'order=any',
      ...config,
      boot,
    };
    return options.flatMap(([key, option]): Setting[] => {
      if (!option.label || option.device) return [];
      const value = shown[key] ?? option.default;
      const answer = text(isOn(value) ? 'yes' : 'no');
      return [[key, text(option.label), option.type === 'boolean' ? answer : value || '-']];
    });
  };
  return settingsTable(context, 'page.options', settings, (row) => [
    editTool(row),
    { label: text('revert') },
  ]);
}
