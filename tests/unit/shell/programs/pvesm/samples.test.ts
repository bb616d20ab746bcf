/**
 * The complete samples of the command reference for `pvesm`, with their figures. `../samples-left-out.md` lists the
 * omitted ones.
 */
import { describe, expect, it } from 'vitest';
import { formatStatuses } from '#shell/programs/pvesm/status.ts';
import type { StorageStatus } from '#simulator/storage/status.ts';
import { openShell } from '../../../support/shell.ts';

const KIB = 1024;

type Row = readonly [
  id: string,
  type: string,
  state: StorageStatus['state'],
  usedKib: number,
  leftKib: number,
];

function statusOf([id, type, state, usedKib, leftKib]: Row): StorageStatus {
  const [usedBytes, availableBytes] = [usedKib * KIB, leftKib * KIB];
  const storage = { id, type, content: [], isDisabled: state === 'disabled', properties: {} };
  return { storage, state, totalBytes: usedBytes + availableBytes, usedBytes, availableBytes, problems: [] };
}

const LOCAL: Row = ['local', 'dir', 'active', 2_621_440, 469_237_760];

const USAGE = `USAGE: pvesm <COMMAND> [ARGS] [OPTIONS]

       pvesm scan cifs <server> [OPTIONS]
       pvesm scan iscsi <portal>
       pvesm scan lvm${' '}
       pvesm scan lvmthin <vg>
       pvesm scan nfs <server>
       pvesm scan pbs <server> <username> --password <string> [OPTIONS] [FORMAT_OPTIONS]
       pvesm scan zfs${' '}

       pvesm add <type> <storage> [OPTIONS]
       pvesm remove <storage>
       pvesm set <storage> [OPTIONS]

       pvesm alloc <storage> <vmid> <filename> <size> [OPTIONS]
       pvesm free <volume> [OPTIONS]
       pvesm list <storage> [OPTIONS]

       pvesm status [OPTIONS]

       pvesm apiinfo${' '}
       pvesm export <volume> <format> <filename> [OPTIONS]
       pvesm extractconfig <volume>
       pvesm import <volume> <format> <filename> [OPTIONS]
       pvesm path <volume>
       pvesm prune-backups <storage> [OPTIONS]

       pvesm help [<extra-args>] [OPTIONS]
`;

describe('samples of pvesm', () => {
  it('formats active and inactive storages', () => {
    const rows: readonly Row[] = [
      LOCAL,
      ['local-zfs', 'zfspool', 'active', 5_242_880, 469_237_760],
      ['tank', 'zfspool', 'inactive', 0, 0],
    ];
    const statuses = rows.map(statusOf);
    expect(formatStatuses(statuses, true)).toBe(
      `Name             Type     Status     Total (KiB)      Used (KiB) Available (KiB)        %
local             dir     active       471859200         2621440       469237760    0.56%
local-zfs     zfspool     active       474480640         5242880       469237760    1.10%
tank          zfspool   inactive               0               0               0    0.00%
`,
    );
    expect(formatStatuses(statuses, false)).toBe(
      `Name             Type     Status           Total            Used       Available        %
local             dir     active       471859200         2621440       469237760    0.56%
local-zfs     zfspool     active       474480640         5242880       469237760    1.10%
tank          zfspool   inactive               0               0               0    0.00%
`,
    );
  });

  it('formats a disabled storage', () => {
    expect(formatStatuses([LOCAL, ['nas', 'nfs', 'disabled', 0, 0] as const].map(statusOf), true)).toBe(
      `Name         Type     Status     Total (KiB)      Used (KiB) Available (KiB)        %
local         dir     active       471859200         2621440       469237760    0.56%
nas           nfs   disabled               0               0               0      N/A
`,
    );
  });

  it('lists its commands', () => {
    expect(openShell('pair').run('PMX1', 'pvesm help').text).toBe(USAGE);
  });
});
