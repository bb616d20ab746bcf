import { describe, expect, it } from 'vitest';
import { namingOf } from '#course/models/expand-pool/real-names.ts';
import { writeRack, writeVdevs } from '#course/models/pool-setup/notation.ts';
import { readPools } from '#my-cluster/pasted-pools.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { openShell } from '../support/shell.ts';

const STATUS = `  pool: data
 state: ONLINE
  scan: scrub repaired 0B in 05:12:01 with 0 errors on Sun Dec 13 05:36:02 2026
config:

\tNAME            STATE     READ WRITE CKSUM
\tdata            ONLINE       0     0     0
\t  mirror-0      ONLINE       0     0     0
\t    ata-WD_A1   ONLINE       0     0     0
\t    ata-WD_A2   ONLINE       0     0     0
\t  mirror-3      ONLINE       0     0     0
\t    sdb         ONLINE       0     0     0
\t    sda         ONLINE       0     0     0
\tlogs
\t  nvme0n1p4     ONLINE       0     0     0

errors: No known data errors
`;

const summary = (text: string) =>
  readPools(text).map(
    (pool) => pool.problem ?? `${writeRack(pool.setup.rack)} ${writeVdevs(pool.setup.vdevs)}`,
  );

function shellWith(...commands: string[]): (line: string) => string {
  const shell = openShell(
    zfsSandboxName('pair', { version: '2.4', disks: Array(9).fill(4_000_787_030_016) }),
  );
  expect(shell.run('PMX1', commands).text).toBe('');
  return (line) => shell.run('PMX1', line).text;
}

describe('a healthy pool', () => {
  it.each([
    ['as printed', STATUS],
    ['with a prompt', `root@pve:~# zpool status\n${STATUS}root@pve:~#`],
    ['from Windows', `\uFEFF${STATUS.replaceAll('\n', '\r\n')}`],
    ['with spaces for tabs', STATUS.replaceAll('\t', '        ')],
    ['from a web page', STATUS.replaceAll('\t', '        ').replaceAll(' ', '\u00a0')],
    ['quoted in a mail', `Hello, this is my pool:\n${STATUS.replace(/^/gm, '> ')}`],
  ])('is read %s, without guessing its sizes', (_, text) => {
    expect(summary(text)).toEqual(['5*0 mirror.0-1~mirror.2-3~log.stripe.4']);
  });

  it.each([
    [
      'raidz2 sda sdb sdc sdd special mirror sde sdf sdg spare sdh',
      '8*hdd4 raidz2.0-3~special.mirror.4-6~spare.stripe.7',
    ],
    ['draid1:2d:1s sda sdb sdc sdd', '4*hdd4 draid1_2_1.0-3'],
    ['sda sdb', '2*hdd4 stripe.0~stripe.1'],
  ])('gets its sizes from zpool list -v: %s', (vdevs, expected) => {
    const run = shellWith(`zpool create tank ${vdevs}`);
    const [status, list] = [run('zpool status tank'), run('zpool list -v tank')];
    for (const text of [`${status}\n${list}`, `${list}\n${status}`])
      expect(summary(text)).toEqual([expected]);
  });

  it('puts its own names into the commands, and a placeholder for whatever is new', () => {
    const [{ names, setup }] = readPools(STATUS);
    const commands =
      'zpool replace tank sdc sdf; zpool remove tank mirror-1 mirror-3; zpool create tank2 sdg';
    expect(namingOf(names, setup).named(commands)).toBe(
      'zpool replace data sdb NEW1; zpool remove data mirror-3 mirror-NEW; zpool create data2 NEW2',
    );
  });
});

describe('no pool is returned for', () => {
  it.each([
    ['a degraded pool', STATUS.replace('state: ONLINE', 'state: DEGRADED'), 'unhealthy'],
    [
      'a failed disk under a healthy heading',
      STATUS.replace('sdb         ONLINE', 'sdb         FAULTED'),
      'unhealthy',
    ],
    ['checksum errors', STATUS.replace(/(sdb +ONLINE +0 +0 +)0/, '$13'), 'unhealthy'],
    ['a resilver', STATUS.replace(/scrub repaired.*/, 'resilver in progress since Sun Dec 13'), 'unhealthy'],
    ['damaged data', STATUS.replace('No known data errors', '2 data errors'), 'unhealthy'],
    [
      'an expansion',
      STATUS.replace('config:', 'expand: expansion of raidz1-0 in progress since Sun\nconfig:'),
      'busy',
    ],
    [
      'a checkpoint',
      STATUS.replace('config:', 'checkpoint: created Sun Dec 13, consumes 1M\nconfig:'),
      'checkpoint',
    ],
    ['lost indentation', STATUS.replace(/^\s+/gm, ''), 'flat'],
    ['a garbled row', STATUS.replace(/sdb +ONLINE.*/, 'sdb ONL'), 'damaged'],
    ['a mirror of one disk', STATUS.replace(/\t +sda .*\n/, ''), 'incomplete'],
    ['a disk that is listed twice', STATUS.replace('sdb ', 'sda '), 'damaged'],
    ['a name that a shell would run', STATUS.replace('sdb ', '$(id) '), 'odd-name'],
    ['a dedup vdev', STATUS.replace('logs', 'dedup'), 'dedup'],
  ])('%s', (_, text, problem) => expect(summary(text)).toEqual([problem]));

  it('a text that is cut off anywhere before its last line', () => {
    for (let end = 0; end < STATUS.indexOf('errors: No'); end++)
      expect(
        readPools(STATUS.slice(0, end)).filter(({ setup }) => setup),
        `${end}`,
      ).toEqual([]);
  });

  it('a pool that the simulator has degraded', () => {
    const run = shellWith('zpool create tank mirror sda sdb', 'zpool offline tank sdb');
    expect(summary(`${run('zpool status tank')}\n${run('zpool list -v tank')}`)).toEqual(['unhealthy']);
  });

  it('other text, or too much of it', () => {
    expect(readPools('no pools available')).toEqual([]);
    expect(readPools('x'.repeat(6e6))).toBe('too-long');
  });
});

it('judges each of several pools on its own', () => {
  const broken = STATUS.replaceAll('data ', 'old  ')
    .replace('pool: data', 'pool: old')
    .replace('state: ONLINE', 'state: DEGRADED');
  expect(readPools(`${broken}\n${STATUS}`)).toMatchObject([
    { label: 'old', problem: 'unhealthy' },
    { label: 'data', names: { pool: 'data' } },
  ]);
});
