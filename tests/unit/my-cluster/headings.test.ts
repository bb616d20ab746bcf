/** An admin's own headings are read like prompts. */
import { describe, expect, it } from 'vitest';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, importOrThrow, rowsOf } from './support.ts';

const NOW = 'Tue Mar  3 09:00:00 2026';
const HA = `quorum OK
master elm (active, ${NOW})
lrm ash (idle, ${NOW})
lrm elm (idle, ${NOW})
lrm oak (active, ${NOW})
service ct:210 (oak, started)`;
const CONFIG = 'arch: amd64\nhostname: wiki\nmemory: 512\nrootfs: local-zfs:subvol-210-disk-0,size=8G';
const JOBS = '/etc/pve/replication.cfg';
const POOLS = `NAME SIZE ALLOC FREE CKPOINT EXPANDSZ FRAG CAP DEDUP HEALTH ALTROOT
fast 1T 100G 924G - - 4% 9% 1.00x ONLINE -`;

const read = (text: string) => importOrThrow(text).inventory;

describe('a heading', () => {
  it.each([
    '=== T ===\nO',
    '==== T ====\nO',
    '=====T=====\nO',
    '--- T ---\nO',
    '*** T ***\nO',
    '## T\nO',
    '### 2. `T`\n\n```text\nO\n```',
    '# T\nO',
    '##########\n# T\n##########\nO',
    '[T]\nO',
    'T:\nO',
    'Output of T:\n\nO',
    '==> T <==\nO',
    '**T**\n```\nO\n```',
    '**T:**\nO',
    'T\n-------\nO',
    '## Evidence (T)\nO',
    '=== oak: T ===\nO',
    '--- T (oak) ---\nO',
    '=== T ===\nO\n=== uptime ===\nup 3 days',
  ])('in the form %j shows that a guest has no replica', (form) => {
    const section = (title: string, output: string) =>
      `${form.replace('T', title).replace(/^O$/m, output)}\n\n`;
    for (const jobs of ['', 'local: 300-0\n\ttarget ash\n\tsource elm']) {
      const cluster = clusterOf(
        section('ha-manager status', HA) + section(JOBS, jobs) + section('pct config 210', CONFIG),
      );
      expect([cluster.inventory.read, cluster.inventory.flaws]).toEqual([
        expect.arrayContaining(['replication', 'haStatus']),
        undefined,
      ]);
      expect(cluster.inventory.guests).toContainEqual(
        expect.objectContaining({ id: 210, isConfigRead: true }),
      );
    }
  });

  it('leads to the risk of the missing replica', () => {
    const cluster = clusterOf(`${HA}\n## replication.cfg\n(empty)\n## pct config 210\n${CONFIG}`);
    expect(risksOf(cluster, rowsOf(cluster)).map(({ code }) => code)).toContain('noReplica');
  });

  it.each([
    '=== oak: zpool list ===',
    '=== [oak] zpool list ===',
    '=== root@oak: zpool list ===',
    '=== root@oak:~# zpool list ===',
    '## oak.example.org - zpool list',
    '## oak zpool list',
    '# zpool list on oak',
    '[zpool list @ oak]',
    '===== Node oak =====\n--- zpool list ---',
  ])('names its node in %j', (heading) => {
    const { pools, nodes } = read(`${HA}\n${heading}\n${POOLS}`);
    expect(pools).toMatchObject([{ name: 'fast', node: 'oak' }]);
    expect(nodes.find(({ name }) => name === 'oak')?.read).toContain('poolUsage');
  });

  it('takes no other label for a node, and keeps no earlier one', () => {
    const { nodes } = read(`=== oak: ha-manager status ===\n${HA}\n=== Before: zpool list ===\n${POOLS}`);
    expect(nodes.map(({ name, read }) => [name, read])).toEqual(
      ['ash', 'elm', 'oak'].map((name) => [name, []]),
    );
  });

  it.each([
    `=== ${JOBS} (excerpt) ===\nlocal: 300-0\n\ttarget ash`,
    `=== ${JOBS} ===\nlocal: 300-0\n\ttarget ash\n=== snip ===`,
    `=== cat ${JOBS} | head -2 ===\nlocal: 300-0\n\ttarget ash`,
    `=== ${JOBS} ===\ncat: ${JOBS}: Permission denied`,
    `## ${JOBS}\nroot@elm:~# grep 300 ${JOBS}\nlocal: 300-0`,
    `## ${JOBS}\n${POOLS}`,
    `# see ${JOBS}`,
    `Then I edited ${JOBS}:`,
    `root@oak:~# cat /etc/pve/lxc/210.conf\n## replication.cfg\n${CONFIG}`,
  ])('does not vouch for the jobs in %j', (text) => {
    expect(read(`${HA}\n${text}\n`).read).not.toContain('replication');
  });
});
