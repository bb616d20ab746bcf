/** What a guide shows of an output with `mark`. The outputs are those of the real programs. */
import { expect, it } from 'vitest';
import { decidingLines } from '#site/how-to/excerpt.ts';

/** Matches stand in brackets, which take no room on the page. Rows of a table begin with `|`. */
const shown = (output: string, pattern: string) =>
  decidingLines(output, pattern).flatMap(({ isTable, lines }) =>
    lines.map(
      (pieces) => (isTable ? '|' : '') + pieces.map((one, at) => (at % 2 ? `[${one}]` : one)).join(''),
    ),
  );

const STORAGES = `Name          Type     Status     Total (KiB)      Used (KiB) Available (KiB)        %
local          dir     active       264212084        29204544        77186368   11.05%
vmdata     zfspool     active       943718456              56       943718400    0.00%
`;

it('keeps the heading, the first column and the marked ones of a wide table', () => {
  expect(shown(STORAGES, '(?<=zfspool )active')).toEqual(['|Name   … Status …', '|vmdata … [active] …']);
});

it('marks a match that spans columns', () => {
  expect(shown(STORAGES, 'local dir')[1]).toBe('|[local  dir] …');
});

it('shows the last column of pvesr status on a phone', () => {
  const output = `JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
100-0      Yes        local/PMX2            2027-01-02_06:05:01  2027-01-02_06:10:00  24.026369          0 OK
`;
  expect(shown(output, 'Yes|OK$')).toEqual(['|JobID Enabled … State', '|100-0 [Yes]     … [OK]']);
  expect(shown(output.replace('2027-01-02_06:05:01', '-'.padStart(19)), '(?<=PMX2 )-')).toEqual([
    '|JobID … LastSync …',
    '|100-0 …        [-] …',
  ]);
});

it('keeps a column that is marked in one row for all rows', () => {
  expect(shown(STORAGES, 'dir|0\\.00%')).toEqual([
    '|Name      Type …      %',
    '|local      [dir] … 11.05%',
    '|vmdata zfspool …  [0.00%]',
  ]);
});

it('lets a cell wrap that is too wide by itself', () => {
  const output = `Volid                                                    Format  Type         Size VMID
local:backup/vzdump-qemu-100-2026_03_02-09_01_41.vma.zst vma.zst backup 1073741824 100
`;
  expect(shown(output, '2026_03_02')[1]).toBe('local:backup/vzdump-qemu-100-[2026_03_02]-09_01_41.vma.zst …');
});

it('keeps the tree of zpool status, and closes up the lines around it', () => {
  const output = `  pool: single
 state: ONLINE
config:

\tNAME          STATE     READ WRITE CKSUM
\tsingle        ONLINE       0     0     0
\t  mirror-0    ONLINE       0     0     0
\t    virtio-E  ONLINE       0     0     0
\t    virtio-F  ONLINE       0     0     0

errors: No known data errors
`;
  expect(shown(output, '(?<=state: )ONLINE|mirror-0|virtio-F|No known')).toEqual([
    'state: [ONLINE]',
    '|NAME         STATE  READ WRITE CKSUM',
    '|  [mirror-0]   ONLINE    0     0     0',
    '|    [virtio-F] ONLINE    0     0     0',
    'errors: [No known] data errors',
  ]);
});

it('keeps an empty cell of lsblk empty', () => {
  const output = `NAME   FSTYPE      SIZE
vdj                  1G
├─vdj1 zfs_member 1014M
└─vdj9               8M
`;
  expect(shown(output, 'FSTYPE|^vdj|zfs_member')).toEqual([
    '|NAME   [FSTYPE]      SIZE',
    '|[vdj]                  1G',
    '|├─vdj1 [zfs_member] 1014M',
  ]);
});

it.each([
  [
    'NAME   SIZE    CAP    HEALTH\nwide  2.75G     0%    ONLINE',
    '\\d+%',
    ['|NAME  SIZE CAP HEALTH', '|wide 2.75G  [0%] ONLINE'],
  ],
  [
    '      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       \n       101 files                running    128                1.00 268       ',
    'running',
    ['|VMID … STATUS  …', '| 101 … [running] …'],
  ],
  [
    'Membership information\n----------------------\n    Nodeid      Votes    Qdevice Name\n         1          1         NR PMX1 (local)\n         2          1  NA,NV,NMW PMX2',
    'NR',
    ['|Nodeid Votes Qdevice Name', '|     1     1      [NR] PMX1 (local)'],
  ],
  [
    'Filesystem      Size  Used Avail Use% Mounted on\n/dev/vda        252G   28G   74G  28% /',
    '\\d+%',
    ['|Filesystem … Use% …', '|/dev/vda   …  [28%] …'],
  ],
])('finds the table in %j', (output, pattern, expected) => {
  expect(shown(output, pattern)).toEqual(expected);
});

it('leaves out a table without a match', () => {
  expect(shown(STORAGES, 'inactive')).toEqual([]);
});

it('closes up other lines, shows each once and cuts a long end', () => {
  const output = `Name:             pve-cluster\nLINK ID 0 udp\nTotal votes:      3\nTotal votes:      3\nerror: ${'x'.repeat(70)}`;
  expect(shown(output, 'pve-cluster|LINK ID \\d|votes: \\d|error:')).toEqual([
    'Name: [pve-cluster]',
    '[LINK ID 0] udp',
    'Total [votes: 3]',
    '[error:] […]',
  ]);
});
