/** `pvcreate`, `pvremove`, `vgcreate` and `vgremove`: create and remove physical volumes and volume groups. */

import type { BlockDevice } from '#simulator/os/disks/block-devices.ts';
import { dropGroup, makeGroup, removeLogicalVolume } from '#simulator/os/disks/volume-edit.ts';
import { isBusy } from '../../block-devices/busy.ts';
import { blockNode } from '../../block-devices/nodes.ts';
import { nodeNamed, rejectIfPresent } from '../../block-devices/operand.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import type { Options } from '../options.ts';
import { CHANGE_OPTIONS, confirmAction } from './input.ts';
import { type PhysicalVolume, physicalVolumesOf } from './physical-volumes.ts';
import { lvmCommand } from './program.ts';
import { EXIT, selectRows } from './selection.ts';

function physicalVolumeAt({ ctx, host }: Process, path: string): PhysicalVolume | undefined {
  return physicalVolumesOf(ctx.world, host).find((member) => member.path === path);
}

/** Returns the device if LVM can use it. Asks for confirmation to wipe an existing signature. */
function* takeDevice(
  process: Process,
  options: Options,
  typed: string,
): Generator<Wait, BlockDevice | undefined, Resume> {
  const { ctx, host, err, out } = process;
  const node = nodeNamed(process, typed);
  if (!node?.device) {
    if (node) rejectIfPresent(process, typed);
    err(`  No device found for ${typed}.\n`);
    return undefined;
  }
  if (node.type === 'disk' && (node.disk?.partitions?.length ?? 0) > 0) {
    err(`  Cannot use ${node.path}: device is partitioned\n`);
    return undefined;
  }
  if (isBusy(ctx.world, host, node.path)) {
    err(`  Can't open ${node.path} exclusively.  Mounted filesystem?\n`);
    return undefined;
  }
  const { contents } = node;
  if (contents && contents.type !== 'LVM2_member') {
    const question = `WARNING: ${contents.type} signature detected on ${node.path}. Wipe it?`;
    if (!(yield* confirmAction(process, options, question))) {
      err(`  Aborted wiping of ${contents.type}.\n  1 existing signature left on the device.\n`);
      return undefined;
    }
    out(`  Wiping ${contents.type} signature on ${node.path}.\n`);
  }
  return node.device;
}

function* createPhysicalVolumes(process: Process, options: Options): ProgramRun {
  if (options.operands.length === 0) {
    process.err('  Please enter a physical volume path.\n');
    return EXIT.usage;
  }
  let exitCode = 0;
  for (const typed of options.operands) {
    const member = physicalVolumeAt(process, typed);
    if (member && member.group.name !== '') {
      process.err(
        `  Can't initialize physical volume "${typed}" of volume group "${member.group.name}" without -ff\n  ${typed}: physical volume not initialized.\n`,
      );
      exitCode = EXIT.failed;
      continue;
    }
    const device = yield* takeDevice(process, options, typed);
    if (device) {
      makeGroup(process.ctx, process.host, device, '');
      process.out(`  Physical volume "${device.path}" successfully created.\n`);
    } else exitCode = EXIT.failed;
  }
  return exitCode;
}

function* removePhysicalVolumes(process: Process, options: Options): ProgramRun {
  const { rows, exitCode } = selectRows(process, 'pv', options.operands);
  let result = options.operands.length === 0 ? EXIT.usage : exitCode;
  for (const { path, group } of options.operands.length === 0 ? [] : rows) {
    const device = blockNode(process.ctx.world, process.host, path)?.device?.disk;
    if (group.name === '' && device !== undefined) {
      dropGroup(process.ctx, process.host, device);
      process.out(`  Labels on physical volume "${path}" successfully wiped.\n`);
      continue;
    }
    process.err(`  PV ${path} is used by VG ${group.name} so please use vgreduce first.
  (If you are certain you need pvremove, then confirm by using --force twice.)
  ${path}: physical volume label not removed.
`);
    result = EXIT.failed;
  }
  yield* [];
  return result;
}

function* createGroup(process: Process, options: Options): ProgramRun {
  const { ctx, host, out, err } = process;
  const [name = '', typed, ...more] = options.operands;
  if (typed === undefined) {
    err(
      name === ''
        ? '  Please provide volume group name and physical volumes\n'
        : '  Please enter physical volume name(s)\n',
    );
    return EXIT.usage;
  }
  if (more.length > 0) {
    err('  vgcreate: groups on several disks: not simulated yet\n');
    return EXIT.usage;
  }
  if (physicalVolumesOf(ctx.world, host).some(({ group }) => group.name === name)) {
    err(`  A volume group called ${name} already exists.\n`);
    return EXIT.failed;
  }
  const member = physicalVolumeAt(process, typed);
  if (member && member.group.name !== '') {
    err(
      `  Physical volume '${typed}' is already in volume group '${member.group.name}'\n  Unable to add physical volume '${typed}' to volume group '${name}'\n`,
    );
    return EXIT.failed;
  }
  const device = yield* takeDevice(process, options, typed);
  if (!device) return EXIT.failed;
  makeGroup(ctx, host, device, name);
  if (!member) out(`  Physical volume "${device.path}" successfully created.\n`);
  out(`  Volume group "${name}" successfully created\n`);
  return 0;
}

function* removeGroup(process: Process, options: Options): ProgramRun {
  const { ctx, host, out, err } = process;
  const [name = ''] = options.operands;
  const [row] = name === '' ? [] : selectRows(process, 'vg', [name]).rows;
  if (!row) return name === '' ? EXIT.usage : EXIT.failed;
  const { group, path } = row;
  const device = blockNode(ctx.world, host, path)?.device;
  const inUse = group.volumes.find(
    (volume) => (blockNode(ctx.world, host, `/dev/${name}/${volume.name}`)?.mountPoints.length ?? 0) > 0,
  );
  const count = group.volumes.length;
  const question = `Do you really want to remove volume group "${name}" containing ${count} logical volumes?`;
  if (count > 0 && !(yield* confirmAction(process, options, question))) return EXIT.failed;
  if (inUse || !device) {
    err(`  Logical volume ${name}/${inUse?.name} contains a filesystem in use.\n`);
    return EXIT.failed;
  }
  for (const volume of group.volumes) {
    removeLogicalVolume(ctx, host, group, volume.name);
    out(`  Logical volume "${volume.name}" successfully removed.\n`);
  }
  makeGroup(ctx, host, device, '');
  out(`  Volume group "${name}" successfully removed\n`);
  return 0;
}

export const pvcreate = lvmCommand(
  'pvcreate',
  { de: 'Disk für LVM vorbereiten', en: 'prepare a disk for LVM' },
  CHANGE_OPTIONS,
  createPhysicalVolumes,
);

export const pvremove = lvmCommand(
  'pvremove',
  { de: 'LVM-Label von einer Disk entfernen', en: 'remove the LVM label from a disk' },
  CHANGE_OPTIONS,
  removePhysicalVolumes,
);

export const vgcreate = lvmCommand(
  'vgcreate',
  { de: 'Volume Group anlegen', en: 'create a volume group' },
  CHANGE_OPTIONS,
  createGroup,
);

export const vgremove = lvmCommand(
  'vgremove',
  { de: 'Volume Group löschen', en: 'remove a volume group' },
  CHANGE_OPTIONS,
  removeGroup,
);
