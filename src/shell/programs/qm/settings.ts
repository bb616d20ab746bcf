/** VM settings, as options of `qm create` and `qm set`. */
import type { VM_OPTIONS } from '../../../simulator/settings/guest-options.ts';
import { type Additions, settingDeclarations } from '../guest/settings.ts';
import { validateCpuType } from './cpu-types.ts';

function validateHotplug(text: string): string | undefined {
  return /\b(?:cpu|memory)\b/.test(text) ? 'plugging memory and cores: not simulated yet' : undefined;
}

const DISK = 'Disk: STORAGE:GIB makes a new one, none,media=cdrom an empty drive.';

const HELP: Additions<typeof VM_OPTIONS> = {
  boot: 'What it boots from: order=scsi0;net0.',
  cdrom: 'The same as --ide2 with media=cdrom.',
  cipassword: 'Password of the user.',
  citype: 'How cloud-init is told.',
  ciupgrade: 'Upgrade the packages at the first boot.',
  ciuser: 'User that is made; what the image has when it is not given.',
  cores: 'Cores of each socket.',
  cpu: ['Processor type, such as host.', validateCpuType],
  efidisk0: 'Disk for the variables of UEFI.',
  hotplug: ['What can be plugged while it runs.', validateHotplug],
  'ide[n]': DISK,
  'ipconfig[n]': 'Address of a card: ip=192.0.2.50/24,gw=192.0.2.1 or ip=dhcp.',
  lock: 'Lock the VM.',
  memory: 'Memory in MiB.',
  name: 'Name of the VM.',
  nameserver: 'Name servers; those of the node when it is not given.',
  'net[n]': 'Network card: virtio,bridge=vmbr0.',
  onboot: 'Start it with its node.',
  ostype: 'Operating system.',
  protection: 'Neither the VM nor its disks can be removed.',
  'sata[n]': DISK,
  'scsi[n]': DISK,
  scsihw: 'SCSI controller of its disks.',
  searchdomain: 'Domains that names are looked for in.',
  'serial[n]': [
    'Serial port: socket, which qm terminal opens.',
    (text) => (text === 'socket' ? undefined : 'not simulated yet'),
  ],
  sockets: 'Sockets.',
  sshkeys: 'File with public keys, one a line.',
  tpmstate0: 'Disk for the state of a TPM.',
  'virtio[n]': DISK,
};

export const settingOptions = settingDeclarations('qemu', 'set', HELP);
