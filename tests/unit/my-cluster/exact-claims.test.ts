/** The report names the gap, the loss and the trouble that the text really shows. */
import { describe, expect, it } from 'vitest';
import { assess, tableOf } from '#my-cluster/sentences/report-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { PASTES } from './altered-pastes.ts';
import { type Edit, pasteOf, reportOf, soundOutputs, soundText } from './fields/sound-clusters.ts';
import { clusterOf, rowsOf } from './support.ts';

const text = myClusterTexts('en');
const gapsIn = (paste: string) => assess(text, clusterOf(paste)).notChecked.join('\n');

describe('an excerpt', () => {
  const pool =
    '  pool: pond\n state: ONLINE\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\tpond ONLINE 0 0 0\n\t  sda ONLINE 0 0 0\n\nerrors: No known data errors\n';
  const storage = 'zfspool: fast\n\tpool pond\n';

  it.each([
    [`root@elm:~# zpool status pond\n${pool}`, /The command on elm was limited and showed only pond/],
    [pool, /The line with the command is missing, so \w+ may have more than pond/],
    [`root@elm:~# grep -A1 fast /etc/pve/storage.cfg\n${storage}`, /storage\.cfg\. The command .* filters/],
    [storage, /storage\.cfg\. Include the line with the command/],
  ])('is told its own gap (%#)', (paste, gap) => expect(gapsIn(paste)).toMatch(gap));

  it('that is cut off gets a sentence of its own, outside the list of what is missing', () => {
    const gaps = gapsIn(
      `root@elm:~# zpool status\n${pool.split('\t  sda')[0]}\t  mirror-0 ONLINE 0 0 0\n\t    sda ONLINE 0 0 0\n\t...\n`,
    );
    expect(gaps).toContain(
      '\nOn elm: ZFS pools (zpool status). The output from elm could not be used in full, for the reason above.\n',
    );
    expect(gaps).toMatch(/on elm: the list of guests \(qm list, pct list\)\.$/);
  });

  it('of Ceph is asked only for the commands that it lacks', () => {
    const outputs = soundOutputs('ceph').filter(({ command }) => command !== 'ceph osd tree');
    expect(gapsIn(pasteOf(outputs))).toContain('state and settings. Add “ceph osd tree”.');
  });
});

describe('a guest on Ceph with a local TPM state', () => {
  const cluster = clusterOf(PASTES.localTpm ?? '');
  const rows = rowsOf(cluster);
  const { lines, findings } = assess(text, cluster, rows);

  it('loses only that', () => {
    expect(lines[2].text).toMatch(/^only the TPM state tpmstate0 of .* on local-zfs \(since the last backup/);
    expect(JSON.stringify(tableOf(text, cluster, rows, findings))).toContain('on shared storage are safe');
  });

  it('is rated like any other guest that HA cannot restart', () => {
    const severities = ['localTpm', 'noReplica', 'localResources'].flatMap((name) =>
      reportOf(PASTES[name] ?? '')
        .risks.filter(({ code }) => /^(?:strayDisk|noReplica|pciDevice|locked)$/.test(code))
        .map(({ severity }) => severity),
    );
    expect(severities).toEqual(Array(5).fill('warning'));
  });
});

it('reports both the maintenance mode and the stopped LRM of a voting node', () => {
  const stale: Edit = [
    'ha-manager status',
    /lrm pve3 \(.*\)/,
    'lrm pve3 (maintenance mode, Mon Jan  1 08:00:00 2024)',
  ];
  const codes = assess(text, clusterOf(soundText('nfs', stale))).findings.map(({ risk }) => risk.code);
  expect(codes).toEqual(expect.arrayContaining(['maintenance', 'lrmStopped']));
});

describe.each([
  ['VLAN', 'bridge-vids 2-4094', 'bridge-vids 2-10'],
  ['bridge', /vmbr0/g, 'vmbr7'],
])('a guest whose %s is missing on the other node', (_, from, to) => {
  const missing: Edit = ['pve2 cat /etc/network', from, to];
  const backOnPve2 = (...edits: Edit[]) =>
    reportOf(soundText('pair', missing, ...edits))
      .rows.filter(({ failure }) => failure.kind === 'node' && failure.node === 'pve1')
      .flatMap(({ guests }) => guests.flatMap(({ id, outcome }) => (outcome.kind === 'back' ? id : [])));

  it.each(['pve1', 'pve2'])('does not restart because the interfaces of %s have an ellipsis', (node) => {
    const before = backOnPve2();
    const after = backOnPve2([`${node} cat /etc/network`, /iface lo .*\n/, '$&...\n']);
    expect(before.length).toBeLessThan(2);
    expect(before).toEqual(expect.arrayContaining(after));
  });
});
