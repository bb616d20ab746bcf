/** `pvesm scan`: lists pools, volume groups and network shares that could back a storage. */

import { zfsScan } from '../../api/zfs-pools.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { unsimulatedCommand } from '../../pve-cli/unsimulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { physicalVolumesOf } from '../lvm/physical-volumes.ts';
import { networkScans } from './scan-network.ts';

function scanZfs({ ctx, host, out }: Process): number {
  for (const name of zfsScan(ctx.world, host)) out(`${name}\n`);
  return 0;
}

function scanLvm({ ctx, host, out }: Process): number {
  const names = physicalVolumesOf(ctx.world, host).map(({ group }) => group.name);
  for (const name of [...new Set(names)].sort()) out(`${name}\n`);
  return 0;
}

/**
 * Scans for LVM thin pools, of which the simulator has none.
 * @throws PveError if the volume group does not exist
 */
function scanThin({ ctx, host, err }: Process, name: string): number {
  if (physicalVolumesOf(ctx.world, host).some(({ group }) => group.name === name)) return 0;
  err(`  Volume group "${name}" not found\n  Cannot process volume group ${name}\n`);
  return fail(
    `command '/sbin/lvs --separator : --noheadings --units b --unbuffered --nosuffix --config 'report/time_format="%s"' --options vg_name,lv_name,lv_size,lv_attr,pool_lv,data_percent,metadata_percent,snap_percent,uuid,tags,metadata_size,time ${name}' failed: exit code 5`,
  );
}

function local(
  type: string,
  description: string,
  run: (process: Process, parameters: Parameters) => number,
): CommandDeclaration {
  return {
    words: ['scan', type],
    implementedBy: 'PVE::API2::Storage::Scan',
    arguments:
      type === 'lvmthin'
        ? [
            {
              name: 'vg',
              type: 'string',
              pattern: /^[\w.+][\w.+-]+$/,
              description: 'Name of the LVM volume group to scan.',
            },
          ]
        : [],
    options: [],
    description,
    run: (process, parameters) => catchPveError(process, () => syncProgram(() => run(process, parameters))),
  };
}

export const scanCommands: readonly CommandDeclaration[] = [
  local('zfs', 'List the ZFS pools and file systems on this node.', scanZfs),
  local('lvm', 'List the LVM volume groups on this node.', scanLvm),
  local('lvmthin', 'List the thin pools in an LVM volume group.', (process, { text: { vg = '' } }) =>
    scanThin(process, vg),
  ),
  ...networkScans,
  { ...unsimulatedCommand('pvesm', 'PVE::API2::Storage::Scan', 'scan glusterfs <server>'), until: '9' },
];
