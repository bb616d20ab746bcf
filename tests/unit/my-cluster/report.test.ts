import { describe, expect, it } from 'vitest';
import type { Assumptions } from '#my-cluster/assumptions.ts';
import { gapsOf } from '#my-cluster/report/gaps.ts';
import { longestGap } from '#my-cluster/report/schedule-gap.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { verdictOf } from '#my-cluster/report/verdict.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { simulatedCopyStart } from '#my-cluster/simulated-copy/start.ts';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import { clusterOf, corosyncConf, rowsOf } from './support.ts';

const rowOf = (rows: Row[], id: string) => rows.find(({ failure }) => failure.id === id);
const outcomes = (rows: Row[], id: string) =>
  Object.fromEntries(rowOf(rows, id)?.guests.map((guest) => [guest.id, guest.outcome]) ?? []);

/** The outcome for VM 100 when its node fails. */
function failover(text: string, node = 'atlas', assumed: Partial<Assumptions> = {}) {
  return outcomes(rowsOf(clusterOf(text, assumed)), `node:${node}`)[100];
}

function without(...commands: string[]): string {
  const sections = EXAMPLE.split(/^(?=root@)/m);
  return sections
    .filter((each) => !commands.some((command) => each.split('\n')[0]?.includes(command)))
    .join('');
}

function withSetting(setting: string): string {
  const path = '/etc/pve/nodes/atlas/qemu-server/100.conf';
  return EXAMPLE.replace(`${path}:memory`, `${path}:${setting}\n${path}:memory`);
}

describe('the example', () => {
  const cluster = clusterOf(EXAMPLE);
  const rows = rowsOf(cluster);

  it('brings replicated guests back and bounds their loss by the schedule', () => {
    const back = { kind: 'back', node: 'boreas' };
    expect(outcomes(rows, 'node:atlas')).toEqual({
      100: { ...back, lossS: 300, downtimeS: expect.any(Number) },
      101: { ...back, lossS: 900, downtimeS: expect.any(Number) },
    });
  });

  it('loses the guest without a replica, and restarts the one on NFS without loss', () => {
    expect(outcomes(rows, 'node:boreas')).toMatchObject({
      102: { kind: 'down', reason: 'noDisk', isOnlyCopy: true },
      103: { kind: 'back', node: 'atlas', lossS: 0 },
    });
    expect(outcomes(rows, 'storage:nas')).toEqual({
      103: { kind: 'down', reason: 'storage', storage: 'nas' },
    });
  });

  it('survives the QDevice and a mirror disk, but not the switch or the lone disk', () => {
    expect(rowOf(rows, 'qdevice')?.guests).toEqual([]);
    expect(rowOf(rows, 'disk:atlas:tank/0')?.guests).toEqual([]);
    expect(outcomes(rows, 'disk:atlas:tank/1')[100]).toMatchObject({ kind: 'down', reason: 'poolLost' });
    expect(outcomes(rows, 'switch:lan')[100]).toEqual({ kind: 'down', reason: 'noQuorum' });
  });

  it('leaves nothing unchecked', () => {
    expect(gapsOf(cluster, rows)).toEqual([]);
  });
});

describe('a failover', () => {
  it.each([
    ['hostpci0: 0000:01:00.0', { kind: 'down', reason: 'tie' }],
    ['efidisk0: local:100/vm-100-disk-1.raw', { kind: 'down', reason: 'noDisk' }],
    ['scsi1: vmdata:vm-100-disk-1,replicate=0', { kind: 'down', reason: 'tie', isOnlyCopy: true }],
    ['ide2: local:iso/debian.iso,media=cdrom', { kind: 'unknown', doubt: 'tie' }],
    ['lock: create', { kind: 'down', reason: 'locked' }],
    ['lock: backup', { kind: 'back' }],
    ['lock: suspending', { kind: 'back' }],
    ['lock: suspended', { kind: 'back' }],
    ['vmstate: local:100/vm-100-state-suspend.raw', { kind: 'unknown', doubt: 'config' }],
    ['args:', { kind: 'unknown', doubt: 'config' }],
  ])('with %s', (setting, outcome) => {
    expect(failover(withSetting(setting))).toMatchObject(outcome);
  });

  it.each([
    ['lrm boreas (active', 'lrm boreas (maintenance mode', { kind: 'down', reason: 'noNode' }],
    ['lrm boreas (active', 'lrm boreas (restart mode', { kind: 'down', reason: 'noLrm' }],
    ['lrm boreas (active', 'lrm boreas (napping', { kind: 'unknown', doubt: 'ha' }],
    ['vm:100 (atlas, started', 'vm:100 (atlas, freeze', { kind: 'down', reason: 'haState' }],
    ['vm:100 (atlas, started', 'vm:100 (atlas, ignored', { kind: 'down', reason: 'notHa' }],
    [
      '65536       19456       45056          64        1024       46080',
      '65536 60000 4512 64 1024 5536',
      { kind: 'unknown', doubt: 'memory' },
    ],
    ['\tpool tank\n', '\tpool tank\n\tnodes atlas\n', { kind: 'down', reason: 'noStorage' }],
    ['2026-03-02_09:00:01', '2026-03-01_09:00:12', { kind: 'back', isStale: true }],
  ])('with %j changed to %j', (before, after, outcome) => {
    expect(failover(EXAMPLE.replace(before, after))).toMatchObject(outcome);
  });

  it('reports results that depend on missing output as unknown', () => {
    expect(failover('service vm:100 (atlas, started)')).toEqual({ kind: 'unknown', doubt: 'quorum' });
    expect(failover(without('pvesr status'))).toEqual({
      kind: 'back',
      node: 'boreas',
      downtimeS: expect.any(Number),
    });
    expect(failover(without('pvesr status', 'replication.cfg'))).toMatchObject({ doubt: 'replication' });
    expect(failover(without('ha-manager status', 'resources.cfg', 'pvesh'))).toMatchObject({ doubt: 'ha' });
  });
});

describe('three nodes and one replica', () => {
  const status = ['quorum OK', 'master b (active)', ...['a', 'b', 'c'].map((node) => `lrm ${node} (active)`)];
  const text = `${corosyncConf(['a', 'b', 'c'], 2)}${status.join('\n')}\nservice vm:100 (a, started)
root@a:~# cat /etc/pve/replication.cfg\nlocal: 100-0\n target c\n source a
root@a:~# cat /etc/pve/ha/resources.cfg\nvm: 100\n state started\n`;
  const rules = `${text}root@a:~# cat /etc/pve/ha/rules.cfg\n`;

  it('depend on the rules', () => {
    expect(failover(text, 'a')).toEqual({ kind: 'unknown', doubt: 'target' });
    expect(failover(rules, 'a')).toMatchObject({ kind: 'down', reason: 'noDisk', node: 'b' });
    const rule = 'node-affinity: ac\n nodes a,c\n resources vm:100\n strict 1\n';
    expect(failover(rules + rule, 'a')).toMatchObject({ kind: 'back', node: 'c' });
    expect(failover(rules + rule.replace('a,c', 'a'), 'a')).toEqual({ kind: 'down', reason: 'rule' });
  });
});

describe('assumptions', () => {
  const service = 'quorum OK\nmaster b (active)\nservice vm:100 (a, started)\n';
  const pair = corosyncConf(['a', 'b'], 2) + service;

  it('a QDevice decides whether two nodes fail over, and the boot time adds to the downtime', () => {
    expect(failover(pair, 'a', { storage: 'replicated' })).toEqual({ kind: 'down', reason: 'noQuorum' });
    const [fast, slow] = [40, 340].map((bootSeconds) =>
      failover(pair, 'a', { storage: 'replicated', hasQdevice: true, bootSeconds }),
    );
    expect(slow.downtimeS - fast.downtimeS).toBe(300);
  });

  it('Ceph loses no data, and an unknown storage gives no answer', () => {
    const trio = corosyncConf(['a', 'b', 'c']) + service;
    expect(failover(trio, 'a', { storage: 'ceph' })).toMatchObject({ kind: 'back', lossS: 0 });
    expect(failover(trio, 'a')).toMatchObject({ kind: 'unknown', doubt: 'storage' });
  });
});

describe('the verdict', () => {
  const gapsIn = (text: string, assumed = {}) => gapsOf(clusterOf(text, assumed), []);

  it.each([
    ['pvecm status', { topic: 'quorum' }],
    ['ha-manager status', { topic: 'haStatus' }],
    ['rules.cfg', { topic: 'haRules' }],
    ['jobs.cfg', { topic: 'backups' }],
    ['root@boreas:~# zpool status', { nodes: ['boreas'], topics: ['pools'] }],
    ['root@atlas:~# pvesr status', { nodes: ['atlas'], topics: ['replicationStatus'] }],
    ['grep -H', { kind: 'config' }],
  ])('is not ok without %s', (command, gap) => {
    const gaps = gapsIn(without(command));
    expect(gaps).toContainEqual(expect.objectContaining(gap));
    expect(verdictOf([], gaps)).toBe('incomplete');
  });

  it('is not ok for a contradiction or a what-if', () => {
    expect(gapsIn(`${EXAMPLE}root@atlas:~# pvesr list\n100-0 local/boreas */30 - yes\n`)).toMatchObject([
      { kind: 'ambiguous' },
    ]);
    expect(gapsIn(EXAMPLE, { links: 2 })).toEqual([{ kind: 'whatIf' }]);
  });

  it('raises no alarm for links that the text does not show', () => {
    const cluster = clusterOf(without('corosync.conf', 'interfaces'));
    expect(risksOf(cluster, rowsOf(cluster)).map(({ code }) => code)).not.toContain('oneLink');
  });

  it('counts warnings, but not notes', () => {
    expect([verdictOf([{ severity: 'warning' }], []), verdictOf([{ severity: 'note' }], [])]).toEqual([
      'risks',
      'ok',
    ]);
  });
});

it('keeps pasted names out of shell syntax', () => {
  const text = `${corosyncConf(['a;reboot', '__proto__', 'constructor'])}qm config 100\nname: $(poweroff)<b x>\nscsi0: local-zfs:vm-100-disk-0\nlocal: 100-0\n target __proto__\n schedule '; reboot; '\n`;
  const cluster = clusterOf(text);
  expect(cluster.inventory.nodes.map(({ name }) => name)).toEqual(['a-reboot', 'proto', 'x-constructor']);
  expect(JSON.stringify(simulatedCopyStart(cluster))).not.toMatch(/[;$<>]/);
  expect(rowOf(rowsOf(cluster), 'node:proto')?.impact.quorum).toBe('holds');
});

it('finds the longest gap of a schedule', () => {
  expect(['*/5', '*/25', '2,22:30', 'mon..fri 22:00'].map(longestGap)).toEqual([
    300,
    1500,
    20 * 3600,
    72 * 3600,
  ]);
});
