/** Resolves the operands of LVM programs to volume groups, physical volumes or logical volumes. */

import { mapperPath } from '#simulator/os/disks/logical-volumes.ts';
import { nodeNamed } from '../../block-devices/operand.ts';
import type { Process } from '../../types.ts';
import type { ReportKind, ReportRow } from './fields.ts';
import { type PhysicalVolume, physicalVolumesOf } from './physical-volumes.ts';

/** LVM's exit codes for an invalid command line and for a failed operation. */
export const EXIT = { usage: 3, failed: 5 } as const;

export interface RowSelection {
  readonly rows: readonly ReportRow[];
  readonly exitCode: number;
}

/** One report row for each logical volume of a group. */
export function volumeRows(member: PhysicalVolume): readonly ReportRow[] {
  return member.group.volumes.map((volume) => ({ ...member, volume }));
}

function noGroup(process: Process, name: string): readonly ReportRow[] {
  process.err(`  Volume group "${name}" not found\n  Cannot process volume group ${name}\n`);
  return [];
}

function byDevice(process: Process, members: readonly PhysicalVolume[], typed: string): readonly ReportRow[] {
  const node = nodeNamed(process, typed);
  const found = members.filter(({ path }) => path === node?.path);
  if (found.length === 0)
    process.err(`  Failed to find ${node ? 'physical volume' : 'device'} "${typed}".\n`);
  return found;
}

function byVolume(process: Process, members: readonly PhysicalVolume[], typed: string): readonly ReportRow[] {
  const rows = members.flatMap(volumeRows);
  const found = rows.filter(({ group, volume }) => {
    const name = `${group.name}/${volume?.name}`;
    return [group.name, name, `/dev/${name}`, mapperPath(group, volume?.name ?? '')].includes(typed);
  });
  if (found.length > 0) return found;
  const [group = '', volume] = typed.replace(/^\/dev\//, '').split('/');
  if (volume === undefined || !members.some((each) => each.group.name === group))
    return noGroup(process, group);
  process.err(`  Failed to find logical volume "${group}/${volume}"\n`);
  return [];
}

function byGroup(process: Process, members: readonly PhysicalVolume[], typed: string): readonly ReportRow[] {
  const name = typed.replace(/^\/dev\//, '');
  const found = members.filter(({ group }) => group.name === name);
  return found.length > 0 ? found : noGroup(process, name);
}

const FIND = { pv: byDevice, vg: byGroup, lv: byVolume } as const;

/**
 * Returns the rows that the operands name, or all rows without operands. Prints an error for each name that is not
 * found.
 */
export function selectRows(process: Process, kind: ReportKind, operands: readonly string[]): RowSelection {
  const members = physicalVolumesOf(process.ctx.world, process.host);
  const groups = members.filter(({ group }) => group.name !== '');
  const all = { pv: members, vg: groups, lv: groups.flatMap(volumeRows) };
  if (operands.length === 0) return { rows: all[kind], exitCode: 0 };
  const found = operands.map((typed) => FIND[kind](process, members, typed));
  return { rows: found.flat(), exitCode: found.every((rows) => rows.length > 0) ? 0 : EXIT.failed };
}
