import { describe, expect, it } from 'vitest';
import { namingOf } from '#course/models/expand-pool/real-names.ts';
import { readPools } from '#my-cluster/pasted-pools.ts';
import { preselected } from '#my-cluster/pool-text/boot-signs.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { openShell } from '../support/shell.ts';

const status = (pool: string, disks: string[], state = 'ONLINE') => `  pool: ${pool}
 state: ${state}
config:

\tNAME        STATE     READ WRITE CKSUM
\t${pool}     ${state}       0     0     0
\t  mirror-0  ${state}       0     0     0
${disks.map((disk) => `\t    ${disk}  ONLINE       0     0     0\n`).join('')}
errors: No known data errors
`;

const SIZES = { 2: ['1.81T', '464G', '1.36T', '1.82T'], 4: ['3.62T', '928G', '2.72T', '3.64T'] };
function list(pool: string, disks: string[], terabytes: 2 | 4 = 2): string {
  const [size, allocated, free, each] = SIZES[terabytes];
  return `NAME  SIZE  ALLOC  FREE  CKPOINT  EXPANDSZ  FRAG  CAP  DEDUP  HEALTH  ALTROOT
${pool}  ${size}  ${allocated}  ${free}  -  -  3%  25%  1.00x  ONLINE  -
  mirror-0  ${size}  ${allocated}  ${free}  -  -  3%  25.0%  -  ONLINE
${disks.map((disk) => `    ${disk}  ${each}  -  -  -  -  -  -  -  ONLINE\n`).join('')}`;
}

const [A, B] = [
  ['ata-A1', 'ata-A2'],
  ['ata-B1', 'ata-B2'],
];
const summary = (text: string) =>
  readPools(text).map(
    ({ problem, names, setup }) =>
      problem ?? `${names.pool}: ${names.disks[0]} ${Math.round(setup.rack[0] / 1e12)}`,
  );

describe('pools of the same name', () => {
  it.each([
    ['the status first', status('vm', A) + list('vm', A) + status('vm', B) + list('vm', B, 4)],
    ['the list first', list('vm', A) + status('vm', A) + list('vm', B, 4) + status('vm', B)],
    ['only the lists', list('vm', A) + list('vm', B, 4)],
    [
      'prompts without a host',
      `# zpool status\n${status('vm', A)}# zpool list -v\n${list('vm', A)}# zpool status\n${status('vm', B)}${list('vm', B, 4)}`,
    ],
  ])('stay apart with %s', (_, text) => expect(summary(text)).toEqual(['vm: ata-A1 2', 'vm: ata-B1 4']));

  it('stay apart if their disks have the same names too', () => {
    const text = status('vm', A) + list('vm', A) + status('vm', A) + list('vm', A, 4);
    expect(summary(text)).toEqual(['vm: ata-A1 2', 'vm: ata-A1 4']);
  });

  it('keep their own health, and tell the line at which they begin', () => {
    expect(readPools(status('vm', A, 'DEGRADED') + status('vm', B))).toMatchObject([
      { problem: 'unhealthy', start: 1 },
      { names: { disks: B }, start: 12 },
    ]);
  });

  it('are one pool if the same output was pasted twice', () => {
    expect(summary(status('vm', A) + status('vm', A) + list('vm', A))).toEqual(['vm: ata-A1 2']);
  });
});

describe('a legal name', () => {
  it.each(['vm store', 'pool 2', 'my big fast vm pool', 'a:b.c'])(
    'such as “%s” is read for a pool',
    (pool) => {
      expect(summary(status(pool, A) + list(pool, A))).toEqual([`${pool}: ata-A1 2`]);
      expect(summary(list('first', B, 4) + list(pool, A).replace(/.*\n/, ''))).toContain(`${pool}: ata-A1 2`);
    },
  );

  it.each(['usb-Box_#1', 'scsi-SN=77', 'bay\\x201', 'pci-0000:03:00.0-sas-phy1'])(
    'such as %s is read for a disk',
    (disk) => {
      expect(summary(status('vm', [disk, 'sdb']) + list('vm', [disk, 'sdb']))).toEqual([`vm: ${disk} 2`]);
    },
  );

  it('is quoted in a command, and not in the sentence around it', () => {
    const names = { pool: 'vm store', disks: ['usb-#1', 'SN=77'], vdevs: ['0'] };
    expect(
      namingOf(names, { vdevs: [] }).named('Pool tank: “zpool replace -w tank sda sdb”, then check sda.'),
    ).toBe("Pool vm store: “zpool replace -w 'vm store' 'usb-#1' SN=77”, then check usb-#1.");
  });

  it('gives commands that the shell runs', () => {
    const shell = openShell(zfsSandboxName('pair', { version: '2.4', disks: Array(4).fill(4e12) }));
    expect(shell.run('PMX1', "zpool create 'vm store' mirror sda sdb").text).toBe('');
    const [{ names, setup }] = readPools(shell.run('PMX1', 'zpool status; zpool list -v').text);
    expect(setup.rack.map((bytes) => Math.round(bytes / 1e12))).toEqual([4, 4]);
    expect(shell.run('PMX1', namingOf(names, setup).named('zpool detach tank sdb')).text).toBe('');
  });

  it.each(['a;b', '$(id)', "it's"])('is never %s', (disk) => {
    expect(readPools(status('vm', [`usb-${disk}-0`, 'sdb']))).toMatchObject([{ problem: 'odd-name' }]);
  });
});

it.each(['\u001B', '^[', ''])('reads coloured output with the escape character “%s”', (sign) => {
  const coloured = (status('vm', A) + list('vm', A))
    .replace(/pool:|state:|config:|errors:|NAME.*/g, `${sign}[1m$&${sign}[0m`)
    .replaceAll('ONLINE', `${sign}[0;32mONLINE${sign}[0m`);
  expect(summary(coloured)).toEqual(['vm: ata-A1 2']);
});

describe('a boot pool', () => {
  it.each([
    'sys  bootfs  sys/os  local',
    'sys/os/debian  2.10G  97.3G  2.10G  /',
    'sys/ROOT  2.10G  97.3G  96K  none',
    'sys/os on / type zfs (rw,relatime)',
    'sys/kernel  mountpoint  /boot  local',
    '/  sys/os  zfs  rw,relatime',
    'BOOT_IMAGE=/vmlinuz root=ZFS=sys/os ro quiet',
  ])('is known by the line %s', (line) => {
    const pools = readPools(`${status('sys', A)}${status('vm', B)}\n${line}\n`);
    expect(pools.map(({ names }) => names.mayBoot)).toEqual([true, undefined]);
    expect(preselected(pools)).toBe(1);
  });

  it.each([
    'sys  bootfs  -  default',
    'sys  2.10G  97.3G  96K  /sys',
    'sys/copy/rpool/ROOT  2.10G  97.3G  96K  /sys/copy/rpool/ROOT',
    'system/os  2.10G  97.3G  2.10G  /',
  ])('is not suggested by the line %s', (line) => {
    expect(readPools(`${status('sys', A)}\n${line}\n`)).toMatchObject([{ bootSign: 'none' }]);
  });

  it.each([
    ['a data pool on whole disks', status('vm', B)],
    ['a data pool on partitions', status('vm', ['da0p2', 'da1p2'])],
    ['a data pool that needs repair', status('vm', B, 'DEGRADED')],
  ])('is not preselected beside %s', (_, data) => {
    expect(preselected(readPools(status('freenas-boot', ['ada0p2', 'ada1p2']) + data))).toBe(1);
  });

  it('is preselected if there is no other', () => expect(preselected(readPools(status('zroot', A)))).toBe(0));
});
