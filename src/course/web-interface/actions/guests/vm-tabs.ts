/** The tabs of the VM wizard. Several defaults follow the guest's operating system. */
import { type Context, isAtLeast } from '../../action.ts';
import { type Field, optionsFor, type Values } from '../../form.ts';
import { cdromFields } from './cdrom.ts';
import {
  advanced,
  bridgeChoice,
  choice,
  diskStorageChoice,
  labelledOptions,
  numberField,
  onRight,
  storageChoice,
  toggle,
  unsimulatedField,
} from './selectors.ts';
import { identityFields, nameField, poolField, sizeField } from './wizard.ts';

/** The version labels of each operating system family, by `ostype`. */
export const OS_TYPES: Readonly<Record<string, Values>> = {
  Linux: { l26: '6.x - 2.6 Kernel', l24: '2.4 Kernel' },
  'Microsoft Windows': {
    win11: '11/2022/2025',
    win10: '10/2016/2019',
    win8: '8.x/2012/2012r2',
    win7: '7/2008r2',
    w2k8: 'Vista/2008',
    wxp: 'XP/2003',
    w2k: '2000',
  },
  'Solaris Kernel': { solaris: '-' },
  Other: { other: '-' },
};
const VERSIONS_BEFORE_8: Values = { l26: '5.x - 2.6 Kernel', win11: '11/2022' };

export const CONTROLLERS: Values = {
  lsi: 'LSI 53C895A',
  lsi53c810: 'LSI 53C810',
  megasas: 'MegaRAID SAS 8708EM2',
  'virtio-scsi-pci': 'VirtIO SCSI',
  'virtio-scsi-single': 'VirtIO SCSI single',
  pvscsi: 'VMware PVSCSI',
};
export const BUSES: Values = { ide: 'IDE', sata: 'SATA', virtio: 'VirtIO Block', scsi: 'SCSI' };
export const CARD_MODELS = ['e1000', 'virtio', 'rtl8139', 'vmxnet3'];
export const CPU_TYPES = ['kvm64', 'qemu64', 'host', 'max'];
export const CPU_TYPES_SINCE_8 = ['x86-64-v2-AES', 'x86-64-v2', 'x86-64-v3', 'x86-64-v4'];

function isOldWindows(ostype: string | undefined): boolean {
  return ostype === 'wxp' || ostype === 'w2k';
}

export function generalTab(context: Context): Field[] {
  const { text } = context;
  return [
    ...identityFields(context, 'VM'),
    nameField(context, 'name', text('name')),
    ...(isAtLeast(context, '9.1') ? [toggle('ha-managed', text('addToHa'))] : []),
    ...onRight(poolField(context)),
    ...advanced(
      toggle('onboot', text('startAtBoot')),
      ...onRight(unsimulatedField('order', text('startupOrder'), 'any')),
    ),
  ];
}

export function osTab(context: Context, values: Values): Field[] {
  const { text } = context;
  const versions = labelledOptions(OS_TYPES[values.osbase ?? 'Linux'] ?? {}).map(({ value, label }) => ({
    value,
    label: isAtLeast(context, '8') ? label : (VERSIONS_BEFORE_8[value] ?? label),
  }));
  return [
    ...cdromFields(context, values),
    ...onRight(
      choice('osbase', text('type'), optionsFor(Object.keys(OS_TYPES))),
      choice('ostype', text('version'), versions),
    ),
  ];
}

/** Builds the checkbox for an EFI or TPM disk and, while it is ticked, the drop-down for its storage. */
function extraDisk(context: Context, values: Values, disk: Field, storageLabel: string): Field[] {
  const storage = { ...storageChoice(context, `${disk.name}Storage`, 'images'), label: storageLabel };
  return (values[disk.name] ?? disk.initial) === '1' ? [disk, { ...storage, initial: '' }] : [disk];
}

export function systemTab(context: Context, values: Values): Field[] {
  const { text } = context;
  const isWindows11 = values.ostype === 'win11';
  const standard = text('default');
  const machines = labelledOptions({ pc: `${standard} (i440fx)`, q35: 'q35' });
  const firmware = labelledOptions({ seabios: `${standard} (SeaBIOS)`, ovmf: 'OVMF (UEFI)' });
  const efi = extraDisk(context, values, toggle('efi', text('addEfiDisk'), true), text('efiStorage'));
  return [
    unsimulatedField('vga', text('graphicCard'), standard),
    { ...choice('machine', text('machine'), machines), initial: isWindows11 ? 'q35' : 'pc' },
    { ...choice('bios', 'BIOS', firmware), initial: isWindows11 ? 'ovmf' : 'seabios' },
    ...(values.bios === 'ovmf' ? efi : []),
    ...onRight(
      {
        ...choice('scsihw', text('scsiController'), labelledOptions(CONTROLLERS)),
        initial: isOldWindows(values.ostype) ? 'lsi' : 'virtio-scsi-single',
      },
      toggle('agent', text('qemuAgent')),
      ...extraDisk(context, values, toggle('tpm', text('addTpm'), isWindows11), text('tpmStorage')),
    ),
  ];
}

export function disksTab(context: Context, values: Values): Field[] {
  const { text } = context;
  const firstBus = (values.ostype ?? 'l26') === 'l26' ? 'scsi' : 'ide';
  const { bus = firstBus, scsihw } = values;
  // Proxmox VE lists the disks beside the form, each with a button that removes it.
  const disk = toggle('hasDisk', `${text('hardDisk')} (${bus}0)`, true);
  if (values.hasDisk === '0') return [{ ...disk, label: text('hardDisk') }];
  const hasThread = bus === 'virtio' || (bus === 'scsi' && scsihw === 'virtio-scsi-single');
  return [
    disk,
    { ...choice('bus', text('busDevice'), labelledOptions(BUSES)), initial: firstBus },
    diskStorageChoice(context, 'images', values.storage),
    sizeField(context, '32'),
    unsimulatedField('format', text('format'), `${text('rawImage')} (raw)`),
    ...onRight(
      unsimulatedField('cache', text('cache'), `${text('default')} (${text('noCache')})`),
      toggle('discard', text('discard')),
      { ...toggle('iothread', 'IO thread', hasThread), isDisabled: bus === 'ide' || bus === 'sata' },
    ),
    ...advanced(
      { ...toggle('ssd', text('ssdEmulation')), isDisabled: bus === 'virtio' },
      ...onRight(toggle('backup', text('page.backup'), true), toggle('noreplicate', text('skipReplication'))),
    ),
  ];
}

export function cpuTab(context: Context, { sockets, cores }: Values): Field[] {
  const { text } = context;
  const types = isAtLeast(context, '8') ? [...CPU_TYPES_SINCE_8, ...CPU_TYPES] : CPU_TYPES;
  const total = String(Number(sockets ?? 1) * Number(cores ?? 1) || '-');
  return [
    numberField('sockets', text('sockets'), '1', 1, 4),
    numberField('cores', text('cores'), '1', 1, 256),
    ...onRight(choice('cpu', text('type'), optionsFor(types)), {
      kind: 'fact',
      name: 'totalcores',
      label: text('totalCores'),
      initial: total,
    }),
  ];
}

export function memoryTab({ text }: Context, { ostype }: Values): Field[] {
  return [
    numberField('memory', `${text('memory')} (MiB)`, ostype === 'win11' ? '4096' : '2048', 16),
    ...advanced({ ...toggle('ballooning', text('ballooningDevice'), true), isNotSimulated: true }),
  ];
}

export function networkTab(context: Context, { ostype = 'l26', nonetwork }: Values): Field[] {
  const { text } = context;
  const models = labelledOptions({
    e1000: 'Intel E1000',
    virtio: `VirtIO (${text('paravirtualized')})`,
    rtl8139: 'Realtek RTL8139',
    vmxnet3: 'VMware vmxnet3',
  });
  const emulated = isOldWindows(ostype) ? 'rtl8139' : 'e1000';
  const card = [
    bridgeChoice(context),
    unsimulatedField('tag', text('vlanTag'), text('noVlan')),
    toggle('firewall', text('page.firewall'), true),
    ...onRight(
      { ...choice('model', text('model'), models), initial: ostype === 'l26' ? 'virtio' : emulated },
      unsimulatedField('macaddr', text('macAddress'), 'auto'),
    ),
  ];
  return [
    toggle('nonetwork', text('noNetworkDevice')),
    ...card.map((field) => ({ ...field, isDisabled: nonetwork === '1' })),
  ];
}
