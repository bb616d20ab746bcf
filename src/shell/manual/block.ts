/** Manual pages: disks, partitions, LVM and file systems. */
import { type ManualPage, page } from './page.ts';

const REPORT_OPTIONS: readonly (readonly [string, string])[] = [
  ['-o FIELD,...', 'Other fields; with a + in front, more of them.'],
  ['--units UNIT', 'All sizes in b, k, m, g or t.'],
  ['--noheadings, --nosuffix', 'For scripts.'],
  ['--reportformat json', 'As JSON.'],
];

export const blockPages: Readonly<Record<string, ManualPage>> = {
  sgdisk: page(
    'edit GUID partition tables',
    '[OPTION]... DEVICE',
    'Applies its options in the order given, and then writes the table. The kernel reads it at once, unless something uses the disk. The contents of the partitions are not changed.',
    [
      ['-p', 'Print the table.'],
      ['-i N', 'Details of one partition.'],
      ['-n N:START:END', 'A new partition; 0 is the first free number, start or end; +4G is a size.'],
      ['-t N:CODE', 'Its type: EF00 EFI system, EF02 BIOS boot, BF01 ZFS, 8300 Linux.'],
      ['-c N:NAME', 'Its name.'],
      ['-d N', 'Delete it.'],
      ['-a SECTORS', 'Align new partitions to this many sectors (default 2048).'],
      ['-R DEVICE', 'Write the table to another disk.'],
      ['-G', 'New random GUIDs, after a table was copied.'],
      ['-o', 'An empty table.'],
      ['-Z', 'Destroy the table. ZFS labels in the partitions remain.'],
    ],
    [
      ['sgdisk /dev/sda -R /dev/sdb', 'Copy the partition table of sda to sdb.'],
      ['sgdisk -G /dev/sdb', 'Then give it GUIDs of its own.'],
    ],
  ),
  lsblk: page(
    'block devices as a tree',
    '[OPTION]... [DEVICE]...',
    'Disks with their partitions, LVM volumes and ZFS volumes.',
    [
      [
        '-o COLUMN,...',
        'Other columns: NAME, SIZE, TYPE, FSTYPE, LABEL, UUID, SERIAL, MODEL, PARTUUID and more.',
      ],
      ['-f', 'Show file systems.'],
      ['-b', 'Sizes in bytes.'],
      ['-d', 'No partitions.'],
      ['-n', 'No headings.'],
      ['-p', 'Full device paths.'],
      ['-J, -P, -r', 'As JSON, as NAME="value" pairs, raw.'],
    ],
    [['lsblk -o NAME,SIZE,FSTYPE,LABEL', 'Which disk belongs to which pool?']],
  ),
  fdisk: page(
    'disks with their partitions',
    '-l [DEVICE]...',
    'Lists sizes, sectors and partition tables. To change a table, use sgdisk.',
    [['-l', 'List all disks, or those that are named.']],
  ),
  pvs: page(
    'list LVM physical volumes',
    '[OPTION]... [DEVICE]...',
    'One line for each physical volume: its group, size and free space.',
    REPORT_OPTIONS,
  ),
  vgs: page(
    'list LVM volume groups',
    '[OPTION]... [GROUP]...',
    'One line for each group. The installer of Proxmox VE makes one, pve, with swap and the root file system.',
    REPORT_OPTIONS,
  ),
  lvs: page(
    'list LVM logical volumes',
    '[OPTION]... [GROUP[/VOLUME]]...',
    'One line for each logical volume. For ZFS volumes, use zfs list -t volume.',
    REPORT_OPTIONS,
    [['lvs -o lv_name,lv_size --units g', 'Only names and sizes, all in GiB.']],
  ),
  pvdisplay: page('show details of physical volumes', '[DEVICE]...', 'A long form of pvs.'),
  vgdisplay: page('show details of volume groups', '[GROUP]...', 'A long form of vgs.'),
  lvdisplay: page('show details of logical volumes', '[GROUP[/VOLUME]]...', 'A long form of lvs.'),
  swapon: page('show swap space', '--show', 'Lists swap areas and how much of each is in use.', [
    ['--show', 'As a table.'],
    ['-s', 'As /proc/swaps has it.'],
    ['--bytes', 'Sizes in bytes.'],
  ]),
  wipefs: page(
    'show and erase signatures on devices',
    '[-a] [OPTION]... DEVICE...',
    'Every file system, pool and partition table is recognised by a signature. Without -a, signatures are listed. With -a, they are erased and the content is no longer detected. Nothing else is changed.',
    [
      ['-a', 'Erase all signatures.'],
      ['-n', 'Show what would be done.'],
      ['-t TYPE,...', 'Only of these types, such as zfs_member.'],
    ],
    [['wipefs -a /dev/sdb', 'Make a used disk look empty.']],
  ),
  blkid: page(
    'show block device attributes',
    '[OPTION]... [DEVICE]...',
    'One line for each device with recognised content: its type, label and UUID.',
    [
      ['-s TAG', 'Only this: TYPE, LABEL, UUID, PARTUUID.'],
      ['-o value, device, export', 'Only values, only device names, one a line.'],
      ['-t TAG=VALUE, -L LABEL, -U UUID', 'Look for a device.'],
    ],
  ),
  'mkfs.ext4': page(
    'make an ext4 file system',
    '[-q] [-F] [-L LABEL] DEVICE',
    'Destroys the data on the device. In a terminal, it asks for confirmation.',
    [
      ['-F', 'Do not ask.'],
      ['-L LABEL', 'Its label.'],
      ['-q', 'Print nothing.'],
    ],
  ),
  smartctl: page(
    'show SMART data of a disk',
    '[OPTION]... DEVICE',
    'Reads the health data that the disk records. A disk that answers requests with errors fails; one that is only slow, or cut off, may pass.',
    [
      ['-H', 'Overall health assessment.'],
      ['-i', 'Model, serial number, size.'],
      ['-A', 'Its attributes.'],
      ['-a', 'All of this.'],
      ['--scan', 'Which disks are there?'],
    ],
  ),
  zgenhostid: page(
    'set the host ID',
    '[-f] [VALUE]',
    'Writes /etc/hostid. Pools note it in their labels, so that another host does not import them by accident.',
    [['-f', 'Even if the file exists.']],
  ),
  partprobe: page(
    'reread partition tables',
    '[-s] [DEVICE]...',
    'Partitions in use stay, but may have become larger or smaller.',
    [['-s', 'List the partitions of each disk.']],
  ),
  blockdev: page('query block devices', 'QUESTION... DEVICE...', 'Prints one answer a line.', [
    ['--getsize64', 'Bytes.'],
    ['--getss, --getpbsz', 'Bytes of a logical, of a physical sector.'],
    ['--rereadpt', 'Let the kernel read the partition table; refused while the disk is used.'],
    ['--report', 'All of it as a table.'],
  ]),
  udevadm: page(
    'query udev',
    'COMMAND [OPTION]...',
    'udev makes the links below /dev/disk. settle waits until it is done, trigger rescans devices, and info shows their properties.',
    [['info -q symlink -n DEVICE', 'All links to a device.']],
  ),
};
