/** VM settings, as options of `qm create` and `qm set`. */

import { type Additions, settingDeclarations } from '../guest/settings.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { validateCpuType } from './cpu-types.ts';
import { SETTING_VALUES } from './setting-values.ts';

function validateHotplug(text: string): string | undefined {
  return /\b(?:cpu|memory)\b/.test(text) ? 'plugging memory and cores: not simulated yet' : undefined;
}

const DISK =
  'Disk or CD drive: vmdata:32 creates a 32 GiB disk on vmdata; none,media=cdrom adds an empty drive.';

const HELP: Additions = {
  acpi: 'Enable ACPI, which the VM needs to receive shutdown requests. This is on by default.',
  affinity: 'Host CPU cores that the VM may run on, such as 0,5,8-11.',
  agent: 'Enable communication with the QEMU guest agent in the VM.',
  'allow-ksm': 'Let the node merge identical memory pages of this VM (KSM). This is on by default.',
  arch: 'CPU architecture of the VM: x86_64 or aarch64. The default is that of the node.',
  audio0: 'Audio device, such as device=intel-hda,driver=spice.',
  autostart: 'Intended to restart the VM after a crash, but has no effect in Proxmox VE.',
  balloon: 'Minimum amount of RAM in MiB that the VM keeps during ballooning; 0 disables ballooning.',
  bios: 'Firmware of the VM: seabios (BIOS, the default) or ovmf (UEFI).',
  boot: 'Devices to boot from, in order, such as order=scsi0;net0.',
  cdrom: 'ISO image for the CD drive. This is short for --ide2 with media=cdrom.',
  cipassword: 'Password that cloud-init sets for the user.',
  citype: 'Format of the cloud-init data: nocloud, configdrive2 or opennebula.',
  ciupgrade: "Have cloud-init upgrade the VM's packages at the first boot.",
  ciuser: "User that cloud-init sets up instead of the image's default user.",
  cores: 'Number of CPU cores per socket.',
  cpu: ['CPU type that the VM sees, such as host or x86-64-v2-AES.', validateCpuType],
  cpulimit: 'Limit on CPU time, in cores: 0.5 is half a core, and 0 means unlimited.',
  cpuunits: 'CPU weight of the VM, relative to other guests that compete for CPU time.',
  description: "Free-text notes, shown in the VM's summary in the web interface.",
  efidisk0: "Small disk that stores the VM's UEFI variables.",
  freeze: 'Start the VM with its CPUs paused.',
  hotplug: [
    'Device types that can be added to or removed from the running VM. The default is network,disk,usb.',
    validateHotplug,
  ],
  'ide[n]': DISK,
  'ipconfig[n]': 'IP settings that cloud-init applies to net[n]: ip=192.0.2.50/24,gw=192.0.2.1 or ip=dhcp.',
  keephugepages: "Keep the VM's huge memory pages reserved after it stops.",
  keyboard: 'Keyboard layout of the VNC console, such as de or en-gb.',
  kvm: 'Use KVM hardware virtualisation. This is on by default.',
  localtime: "Set the VM's hardware clock to local time instead of UTC, as Windows expects.",
  lock: 'Lock the VM against changes, giving a reason such as backup or migrate.',
  machine: 'QEMU machine type, such as pc or q35.',
  memory: 'Amount of RAM in MiB.',
  migrate_downtime:
    'Target for the maximum downtime at the end of a live migration, in seconds. The default is 0.1.',
  migrate_speed: 'Bandwidth limit for live migrations in MB/s; 0 means unlimited.',
  name: 'Name of the VM.',
  nameserver: "DNS servers that cloud-init sets. The default is the node's setting.",
  'net[n]': 'Network device, such as virtio,bridge=vmbr0.',
  numa: 'Present a NUMA topology (memory attached to each CPU socket) to the VM.',
  onboot: 'Start the VM when its node boots.',
  ostype: 'Type of the guest operating system, such as l26 (Linux) or win11.',
  protection: 'Protect the VM and its disks from being deleted.',
  reboot: 'Allow the VM to reboot (the default). With 0, it stops instead.',
  rng0: 'Virtual random number generator that gets its data from the node, such as source=/dev/urandom.',
  'sata[n]': DISK,
  'scsi[n]': DISK,
  scsihw: 'Model of the SCSI controller, such as virtio-scsi-single.',
  searchdomain: "DNS search domains that cloud-init sets. The default is the node's setting.",
  'serial[n]': [
    'Serial port. Set it to socket so that qm terminal can connect to it.',
    (text) => (text === 'socket' ? undefined : 'not simulated yet'),
  ],
  shares: 'Weight of the VM when ballooning distributes spare RAM. The default is 1000.',
  smbios1: "System information that the VM's firmware reports, such as its UUID and serial number.",
  sockets: 'Number of CPU sockets.',
  spice_enhancements: 'Extra features of the SPICE console: folder sharing and video streaming.',
  sshkeys: 'File with the public SSH keys that cloud-init installs, one per line.',
  startdate: "Date and time that the VM's hardware clock starts at, such as 2026-01-31T08:00:00.",
  startup:
    'Start order and timing: order=1,up=30,down=60 starts this guest first, waits 30 s before the next and allows 60 s for shutdown.',
  tablet: "Add a USB tablet device, which keeps the console's mouse pointer in sync. This is on by default.",
  tags: 'Tags for labelling the VM, separated by semicolons.',
  tdf: "Correct the drift of the VM's clock (time drift fix).",
  tpmstate0: "Small disk that stores the state of the VM's Trusted Platform Module (TPM).",
  vcpus:
    'Number of virtual CPUs that are active when the VM starts. The maximum is the number of sockets multiplied by the number of cores.',
  vga: 'Display adapter, such as std, qxl or serial0.',
  'virtio[n]': 'Disk: vmdata:32 creates a 32 GiB disk on vmdata.',
  vmgenid: 'Generation ID, which lets the guest detect that it was cloned or rolled back.',
  vmstatestorage: [
    "Storage for the VM's RAM contents when you take a snapshot or hibernate the VM.",
    storageArgument.refuse,
  ],
  watchdog: 'Virtual watchdog device and its action, such as model=i6300esb,action=reset.',
};

export const settingOptions = settingDeclarations('qemu', 'set', HELP).map((option) => ({
  ...option,
  ...SETTING_VALUES[option.name],
}));
