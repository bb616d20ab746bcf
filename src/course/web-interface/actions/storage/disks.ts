/** The web interface's buttons under Node > Disks: S.M.A.R.T. values, Initialize Disk with GPT and Wipe Disk. */
import { diskRows } from '#shell/api/disks.ts';
import { disksOf, partitionName } from '#simulator/hardware/disks.ts';
import type { Disk } from '#simulator/hardware/types.ts';
import { type Action, type Context, confirmation } from '../../action.ts';
import { commandLine } from '../../command-line.ts';
import { namedDisk } from './fields.ts';

function selectedDisk({ world, node, row }: Context) {
  return diskRows(world, node).find(({ devpath }) => devpath === row);
}

function partitionPaths({ device, partitions = [] }: Disk): string[] {
  return partitions.map(({ number }) => `/dev/${partitionName(device, number)}`);
}

/** Builds the `wipefs` command for the devices, including the partitions of any whole disk. */
export function wipeCommand({ world, node }: Context, paths: readonly string[]): string[] {
  const disks = disksOf(world, node).filter(({ device }) => paths.includes(`/dev/${device}`));
  return ['wipefs', '--all', ...disks.flatMap(partitionPaths), ...paths];
}

export const showSmart: Action = {
  id: 'disk.smart',
  label: 'disk.showSmart',
  needsRow: true,
  isEnabled: (context) => selectedDisk(context) !== undefined,
};

export const initializeDisk: Action = {
  id: 'disk.initialize',
  label: 'disk.initialize',
  needsRow: true,
  showsTask: true,
  isEnabled(context) {
    const disk = selectedDisk(context);
    return disk !== undefined && disk.used === undefined;
  },
  request: ({ node, row = '' }) => ({
    host: node,
    line: commandLine(['sgdisk', row, '-U', 'R']),
    task: { type: 'diskinit', id: row.replace('/dev/', '') },
  }),
  recognize({ host, words: [program, row = '', ...options] }, world) {
    const disk = program === 'sgdisk' && options.join(' ') === '-U R' && namedDisk({ world, host }, row);
    if (!disk) return undefined;
    const target = { resource: `node/${host}`, row: `/dev/${disk.device}` };
    return [{ host, ...target, page: 'disks', action: 'disk.initialize' }];
  },
};

export const wipeDisk: Action = {
  id: 'disk.wipe',
  label: 'disk.wipe',
  needsRow: true,
  showsTask: true,
  form: (context) => confirmation(context, context.text('disk.confirmWipe', { device: context.row ?? '' })),
  request(context) {
    const { node, row = '' } = context;
    const task = { type: 'wipedisk', id: row.replace('/dev/', '') };
    return { host: node, line: commandLine(wipeCommand(context, [row])), task };
  },
  recognize({ host, words: [program, option = '', ...paths] }, world) {
    if (program !== 'wipefs' || !['-a', '--all'].includes(option) || paths.length === 0) return undefined;
    const disks = paths.flatMap((path) => namedDisk({ world, host }, path) ?? []);
    const isOn = (path: string, { device }: Disk) => new RegExp(`^/dev/${device}p?\\d+$`).test(path);
    const others = paths.filter(
      (path) => !namedDisk({ world, host }, path) && !disks.some((disk) => isOn(path, disk)),
    );
    if (!others.every((path) => disksOf(world, host).some((disk) => isOn(path, disk)))) return undefined;
    const rows = [...others, ...disks.map(({ device }) => `/dev/${device}`)];
    return rows.map((row) => ({ host, resource: `node/${host}`, page: 'disks', row, action: 'disk.wipe' }));
  },
};
