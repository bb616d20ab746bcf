/** The commands that change logical volumes: `lvcreate`, `lvextend`, `lvremove` and `lvrename`. */
import { findDisk } from '#simulator/hardware/disks.ts';
import type { LogicalVolume } from '#simulator/hardware/types.ts';
import { firstExtent, mapperPath } from '#simulator/os/disks/logical-volumes.ts';
import {
  makeVolume,
  removeLogicalVolume,
  renameLogicalVolume,
  resizeLogicalVolume,
} from '#simulator/os/disks/volume-edit.ts';
import { blockNode } from '../../block-devices/nodes.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { declareOptions, type Options } from '../options.ts';
import { CHANGE_OPTIONS, confirmAction, requestedBytes } from './input.ts';
import { type PhysicalVolume, physicalVolumesOf } from './physical-volumes.ts';
import { lvmCommand } from './program.ts';
import { EXIT, selectRows } from './selection.ts';
import { lvmSize } from './size.ts';

const THIN = declareOptions('-T/--thin', '--thinpool=', '-V/--virtualsize=', '-s/--snapshot', '--type=');
const SIZES = declareOptions('-L/--size=', '-l/--extents=');

/** Error for free space that is sufficient but not contiguous. Real LVM would allocate several segments. */
const FRAGMENTED_MESSAGE = 'volumes in several pieces: not simulated yet';

function longSize(bytes: number): string {
  return lvmSize(bytes, { unit: 'r', isLong: true });
}

/** Offset of the group's first extent on its disk. */
function firstExtentOf({ ctx, host }: Process, { path }: PhysicalVolume): number {
  const device = blockNode(ctx.world, host, path)?.device?.disk ?? '';
  const disk = findDisk(ctx.world, host, device);
  return disk?.group ? firstExtent(disk, disk.group) : 0;
}

function freeName({ group }: PhysicalVolume): string {
  let number = 0;
  while (group.volumes.some(({ name }) => name === `lvol${number}`)) number++;
  return `lvol${number}`;
}

function create(process: Process, options: Options): number {
  const { ctx, host, out, err } = process;
  const [name = ''] = options.operands;
  if (THIN.some((option) => options.has(option.name))) {
    err('  lvcreate: thin pools and snapshots: not simulated yet\n');
    return EXIT.usage;
  }
  if (name === '') {
    err('  Please provide a volume group name\n');
    return EXIT.usage;
  }
  const [member] = selectRows(process, 'vg', [name]).rows;
  if (!member) return EXIT.failed;
  const { group, bytes, usedBytes } = member;
  const asked = requestedBytes(process, options, member);
  if (asked === undefined) return EXIT.usage;
  const own = options.value('name') ?? freeName(member);
  if (group.volumes.some((volume) => volume.name === own)) {
    err(`  Logical Volume "${own}" already exists in volume group "${group.name}"\n`);
    return EXIT.failed;
  }
  const [free, wanted] = [(bytes - usedBytes) / group.extentBytes, asked / group.extentBytes];
  const isMade = makeVolume(ctx, host, group, {
    name: own,
    sizeBytes: asked,
    first: firstExtentOf(process, member),
  });
  if (!isMade) {
    const noSpaceMessage = `Volume group "${group.name}" has insufficient free space (${free} extents): ${wanted} required.`;
    err(`  ${free >= wanted ? FRAGMENTED_MESSAGE : noSpaceMessage}\n`);
    return EXIT.failed;
  }
  out(`  Logical volume "${own}" created.\n`);
  return 0;
}

/** Returns the end of LVM's error message if the volume is used by swap, an OSD or a mount, otherwise undefined. */
function inUseMessage(
  { ctx, host }: Process,
  { group }: PhysicalVolume,
  { name }: LogicalVolume,
): string | undefined {
  const node = blockNode(ctx.world, host, `/dev/${group.name}/${name}`);
  if (node?.mountPoints.includes('[SWAP]')) return 'in use.';
  if (node?.contents?.type === 'ceph_bluestore') return 'in use.';
  return node && node.mountPoints.length > 0 ? 'contains a filesystem in use.' : undefined;
}

function* remove(process: Process, options: Options): ProgramRun {
  const { rows, exitCode } = selectRows(process, 'lv', options.operands);
  if (options.operands.length === 0) {
    process.err('  Please enter one or more logical volume paths\n');
    return EXIT.usage;
  }
  let result = exitCode;
  for (const row of rows) {
    const { volume, group } = row;
    if (!volume) continue;
    const name = `${group.name}/${volume.name}`;
    const use = inUseMessage(process, row, volume);
    const question = `Do you really want to remove active logical volume ${name}?`;
    if (use !== undefined) process.err(`  Logical volume ${name} ${use}\n`);
    else if (yield* confirmAction(process, options, question)) {
      removeLogicalVolume(process.ctx, process.host, group, volume.name);
      process.out(`  Logical volume "${volume.name}" successfully removed.\n`);
      continue;
    } else process.err(`  Logical volume ${name} not removed.\n`);
    result = EXIT.failed;
  }
  return result;
}

/** Runs `lvextend`, which grows a volume by an amount (`-L +5G`) or to a size (`-L 20G`). */
function resize(process: Process, options: Options): number {
  const { ctx, host, out, err } = process;
  const [row] = selectRows(process, 'lv', options.operands.slice(0, 1)).rows;
  if (!row?.volume) return EXIT.failed;
  const { volume, group } = row;
  const asked = requestedBytes(process, options, row);
  if (asked === undefined) return EXIT.usage;
  const isMore = (options.value('size') ?? options.value('extents') ?? '').startsWith('+');
  const sizeBytes = isMore ? volume.sizeBytes + asked : asked;
  const name = `${group.name}/${volume.name}`;
  const count = (bytes: number) => bytes / group.extentBytes;
  if (sizeBytes <= volume.sizeBytes) {
    err(
      `  New size given (${count(sizeBytes)} extents) not larger than existing size (${count(volume.sizeBytes)} extents)\n`,
    );
    return EXIT.failed;
  }
  // The root file system has no size of its own, so it would grow with its volume.
  if (mapperPath(group, volume.name) === ctx.world.hardware.hosts[host]?.systemDisk?.root)
    throw new NotSimulated(name);
  const first = firstExtentOf(process, row);
  if (!resizeLogicalVolume(ctx, host, group, { name: volume.name, sizeBytes, first })) {
    const [needed, free] = [count(sizeBytes - volume.sizeBytes), count(row.bytes - row.usedBytes)];
    const noSpaceMessage = `Insufficient free space: ${needed} extents needed, but only ${free} available`;
    err(`  ${free >= needed ? FRAGMENTED_MESSAGE : noSpaceMessage}\n`);
    return EXIT.failed;
  }
  const size = (bytes: number) => `${longSize(bytes)} (${count(bytes)} extents)`;
  out(`  Size of logical volume ${name} changed from ${size(volume.sizeBytes)} to ${size(sizeBytes)}.\n`);
  out(`  Logical volume ${name} successfully resized.\n`);
  return 0;
}

function rename(process: Process, options: Options): number {
  const [first = '', second = '', third] = options.operands;
  const [from, to] = third === undefined ? [first, second] : [`${first}/${second}`, third];
  const [row] = selectRows(process, 'lv', [from]).rows;
  if (!row?.volume || to === '') return to === '' ? EXIT.usage : EXIT.failed;
  const next = to.replace(/^.*\//, '');
  if (
    physicalVolumesOf(process.ctx.world, process.host).some(
      ({ group }) => group === row.group && group.volumes.some(({ name }) => name === next),
    )
  ) {
    process.err(`  Logical Volume "${next}" already exists in volume group "${row.group.name}"\n`);
    return EXIT.failed;
  }
  renameLogicalVolume(process.ctx, process.host, row.group, [row.volume.name, next]);
  process.out(`  Renamed "${row.volume.name}" to "${next}" in volume group "${row.group.name}"\n`);
  return 0;
}

export const lvcreate = lvmCommand(
  'lvcreate',
  { de: 'logisches Volume anlegen', en: 'create a logical volume' },
  [...SIZES, ...THIN, ...declareOptions('-n/--name='), ...CHANGE_OPTIONS],
  (process, options) => syncProgram(() => create(process, options)),
);

export const lvremove = lvmCommand(
  'lvremove',
  { de: 'logisches Volume löschen', en: 'remove a logical volume' },
  CHANGE_OPTIONS,
  remove,
);

export const lvextend = lvmCommand(
  'lvextend',
  { de: 'logisches Volume vergrößern', en: 'extend a logical volume' },
  [...SIZES, ...CHANGE_OPTIONS],
  (process, options) => syncProgram(() => resize(process, options)),
);

export const lvrename = lvmCommand(
  'lvrename',
  { de: 'logisches Volume umbenennen', en: 'rename a logical volume' },
  CHANGE_OPTIONS,
  (process, options) => syncProgram(() => rename(process, options)),
);
