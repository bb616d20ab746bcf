/** VM settings, as options of `qm create` and `qm set`. */

import { cardProblems } from '../../../simulator/guests/vm-card.ts';
import { enumValidator, type OptionDeclaration } from '../../pve-cli/declaration.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { cloudInitOptions } from './cloudinit-settings.ts';
import { validateCpuType } from './cpu-types.ts';
import { validateDrive } from './drive-properties.ts';

const OS_TYPES = 'l24 l26 other solaris w2k w2k3 w2k8 win10 win11 win7 win8 wvista wxp'.split(' ');
const CONTROLLERS = 'lsi lsi53c810 megasas pvscsi virtio-scsi-pci virtio-scsi-single'.split(' ');
const LABEL = /^[a-z0-9](?:[a-z0-9-]*[a-z0-9])?$/i;

function validateVmName(name: string): string | undefined {
  return name.split('.').every((label) => LABEL.test(label))
    ? undefined
    : 'invalid format - value does not look like a valid DNS name';
}

function validateNetworkCard(text: string, name: string): string | undefined {
  const problems = Object.entries(cardProblems(text)).map(([part, problem]) => `${name}.${part}: ${problem}`);
  return problems.length === 0 ? undefined : ['invalid format - format error', ...problems].join('\n');
}

function validateHotplug(text: string): string | undefined {
  return /\b(?:cpu|memory)\b/.test(text) ? 'plugging memory and cores: not simulated yet' : undefined;
}

const CORE: readonly OptionDeclaration[] = [
  { name: 'cores', type: 'integer', minimum: 1, description: 'Cores of each socket.' },
  { name: 'cpu', type: 'string', refuse: validateCpuType, description: 'Processor type, such as host.' },
  { name: 'memory', type: 'integer', minimum: 16, description: 'Memory in MiB.' },
  { name: 'name', type: 'string', maxLength: 63, refuse: validateVmName, description: 'Name of the VM.' },
  { name: 'onboot', type: 'boolean', description: 'Start it with its node.' },
  { name: 'ostype', type: 'string', refuse: enumValidator(OS_TYPES), description: 'Operating system.' },
  { name: 'sockets', type: 'integer', minimum: 1, description: 'Sockets.' },
  { name: 'protection', type: 'boolean', description: 'Neither the VM nor its disks can be removed.' },
  { name: 'boot', type: 'string', description: 'What it boots from: order=scsi0;net0.' },
  {
    name: 'scsihw',
    type: 'string',
    refuse: enumValidator(CONTROLLERS),
    description: 'SCSI controller of its disks.',
  },
  {
    name: 'net[n]',
    type: 'string',
    highestNumber: 31,
    refuse: validateNetworkCard,
    description: 'Network card: virtio,bridge=vmbr0.',
  },
  {
    name: 'hotplug',
    type: 'string',
    refuse: validateHotplug,
    description: 'What can be plugged while it runs.',
  },
];

/** Buses with the highest number of a disk on each. */
const DISKS = { 'ide[n]': 3, 'sata[n]': 5, 'scsi[n]': 30, 'virtio[n]': 15 } as const;
const diskDescription = 'Disk: STORAGE:GIB makes a new one, none,media=cdrom an empty drive.';

/**
 * Settings that are written to the VM's configuration unchanged, grouped by value type. `session/ignored-settings.ts`
 * reports those whose effect is not simulated.
 */
const STORED_AS_GIVEN = {
  boolean: 'acpi allow-ksm autostart freeze keephugepages kvm localtime numa reboot tablet tdf',
  integer: 'balloon cpuunits migrate_speed shares vcpus',
  string: `affinity agent arch audio0 bios cpulimit description keyboard machine migrate_downtime rng0 smbios1
    spice_enhancements startdate startup tags vga vmgenid vmstatestorage watchdog`,
} as const;

/** Real settings that are not simulated. */
const UNSIMULATED =
  'amd-sev args bootdisk cicustom hookscript hugepages intel-tdx ivshmem smp template'.split(' ');
const UNSIMULATED_NUMBERED = {
  'hostpci[n]': 15,
  'numa[n]': 7,
  'parallel[n]': 2,
  'unused[n]': 255,
  'usb[n]': 13,
  'virtiofs[n]': 9,
} as const;

function numbered(names: Readonly<Record<string, number>>, more: Omit<OptionDeclaration, 'name' | 'type'>) {
  return Object.entries(names).map(
    ([name, highestNumber]): OptionDeclaration => ({ name, type: 'string', highestNumber, ...more }),
  );
}

export const settingOptions: readonly OptionDeclaration[] = [
  ...CORE,
  ...numbered(DISKS, { refuse: validateDrive, description: diskDescription }),
  ...numbered(
    { 'serial[n]': 3 },
    {
      refuse: (text) => (text === 'socket' ? undefined : 'not simulated yet'),
      description: 'Serial port: socket, which qm terminal opens.',
    },
  ),
  { name: 'cdrom', type: 'string', description: 'The same as --ide2 with media=cdrom.' },
  { name: 'efidisk0', type: 'string', description: 'Disk for the variables of UEFI.' },
  { name: 'tpmstate0', type: 'string', description: 'Disk for the state of a TPM.' },
  ...(['boolean', 'integer', 'string'] as const).flatMap((type) =>
    STORED_AS_GIVEN[type]
      .split(/\s+/)
      .map((name): OptionDeclaration => ({ name, type, description: 'Is written down.' })),
  ),
  {
    name: 'lock',
    type: 'string',
    refuse: enumValidator(
      'backup clone create migrate rollback snapshot snapshot-delete suspending suspended'.split(' '),
    ),
    description: 'Lock the VM.',
  },
  ...cloudInitOptions,
  ...UNSIMULATED.map((name) => unsimulatedOption(name)),
  ...Object.entries(UNSIMULATED_NUMBERED).map(([name, highestNumber]) => ({
    ...unsimulatedOption(name),
    highestNumber,
  })),
];
