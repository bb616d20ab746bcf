/** Outputs of several nodes without prompts, and outputs of commands that are not read. */
import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, importOrThrow, rowsOf } from './support.ts';

const storages = (total: number, used: number, backup = 'active 500000 1000 499000 0.20%') =>
  `Name Type Status Total Used Available %\nlocal dir active ${total} ${used} ${total - used}\nnas cifs ${backup}\n`;
const poolList = (percent: number, health: string) =>
  `NAME SIZE ALLOC FREE CKPOINT EXPANDSZ FRAG CAP DEDUP HEALTH ALTROOT\nfast 100G ${percent}G ${100 - percent}G - - 4% ${percent}% 1.00x ${health} -\n`;
const poolStatus = (state: string, disk: string) => `  pool: fast
 state: ${state}
config:

\tNAME        STATE     READ WRITE CKSUM
\tfast        ${state}       0     0     0
\t  mirror-0  ${state}       0     0     0
\t    sda     ONLINE       0     0     0
\t    sdb     ${disk}

errors: No known data errors
`;
const HEALTHY_POOL = poolStatus('ONLINE', 'ONLINE 0 0 0');
const INACTIVE = storages(60_000_000, 1000, 'inactive 0 0 0 0.00%');
const HEALTHY_STORAGES = storages(70_000_000, 1000);

function risksIn(text: string): string[] {
  const cluster = clusterOf(text);
  return risksOf(cluster, rowsOf(cluster)).map(({ code }) => code);
}

describe('two outputs that name no node', () => {
  it.each([
    ['an inactive storage', INACTIVE, HEALTHY_STORAGES],
    ['a full storage', storages(60_000_000, 59_000_000), HEALTHY_STORAGES],
    ['a full pool', poolList(97, 'ONLINE'), poolList(20, 'ONLINE')],
    ['a degraded pool in a list', poolList(20, 'DEGRADED'), poolList(20, 'ONLINE')],
    ['a faulted disk', poolStatus('DEGRADED', 'FAULTED 0 0 0'), HEALTHY_POOL],
    ['checksum errors', poolStatus('ONLINE', 'ONLINE 0 0 7'), HEALTHY_POOL],
  ])('keep the risk of %s in either order, and say that they differ', (_, bad, good) => {
    const expected = risksIn(bad);
    expect(expected).not.toEqual(risksIn(good));
    for (const [first, second] of [
      [bad, good],
      [good, bad],
    ]) {
      const text = `## left: disks\n${first}\n## right: disks\n${second}`;
      expect(risksIn(text)).toEqual(expected);
      expect(importOrThrow(text).inventory.ambiguities).toEqual(['twoNodes']);
    }
  });

  it.each([
    ['pve-manager/8.4.1/2a5fa54a\npve-manager/9.0.3/025864202\n', ['twoNodes']],
    [
      ['31 9 22', '62 9 53'].map((row) => `# free -g\ntotal used free shared\nMem: ${row} 0\n`).join(''),
      ['twoNodes'],
    ],
    [HEALTHY_STORAGES + poolList(20, 'ONLINE') + HEALTHY_POOL, undefined],
  ])('are reported only if they differ: %j', (text, ambiguities) => {
    expect(importOrThrow(HEALTHY_STORAGES + text).inventory.ambiguities).toEqual(ambiguities);
  });
});

it('keeps outputs apart whose headings name a node but no command', () => {
  const { inventory } = importOrThrow(
    `## pve1: storage\n${INACTIVE}\n## pve2 - storage\n${HEALTHY_STORAGES}`,
  );
  expect(inventory.nodes.map(({ name }) => name)).toEqual(['pve1', 'pve2']);
  expect(inventory.storages.find(({ id }) => id === 'nas')?.inactiveOn).toEqual(['pve1']);
  expect(inventory.ambiguities).toBeUndefined();
});

it('lets the later output of a named node replace its earlier one', () => {
  const prompt = 'root@pve1:~# pvesm status\n';
  expect(risksIn(prompt + INACTIVE + prompt + HEALTHY_STORAGES)).not.toContain('inactiveStorage');
});

describe('the output of a command that is not read', () => {
  const CONFIG = 'cat /etc/pve/storage.cfg\ndir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup\n';
  it.each([
    'corosync-qnetd-tool -s\nQNetd address:\t\t\t*:5403\nTLS:\t\t\t\tSupported (client certificate required)\nConnected clients:\t\t2\nConnected clusters:\t\t1\n',
    'corosync-qnetd-tool -l\nCluster "lab":\n    Algorithm:\t\tLMS\n    Node ID 3:\n        Client address:\t\t::ffff:10.0.0.3:51234\n        Membership node list:\t3\n        Vote:\t\t\tACK (ACK)\n',
    'lsblk\nNAME   MAJ:MIN RM  SIZE RO TYPE MOUNTPOINTS\nsda      8:0    0  100G  0 disk\n├─sda1   8:1    0 1007K  0 part\n└─sda2   8:2    0   99G  0 part /\n',
    'systemctl --failed\n  UNIT LOAD ACTIVE SUB DESCRIPTION\n\n0 loaded units listed.\n',
  ])('is not blamed on the copy: %j', (output) => {
    for (const prompt of ['root@pve1:~# ', '# '])
      for (const parts of [
        [CONFIG, output],
        [output, CONFIG],
      ])
        expect(importOrThrow(prompt + parts.join(prompt)).inventory.flaws).toBeUndefined();
  });
});
