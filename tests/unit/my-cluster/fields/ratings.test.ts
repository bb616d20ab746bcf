/** The severity, outcome and wording that single facts lead to. */

import { describe, expect, it } from 'vitest';
import type { Assumptions } from '#my-cluster/assumptions.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import { assess } from '#my-cluster/sentences/report-text.ts';
import { rowText } from '#my-cluster/sentences/row-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { clusterOf, rowsOf } from '../support.ts';
import { END } from './entries.ts';
import { type Edit, pasteOf, soundOutputs, soundText } from './sound-clusters.ts';

const text = myClusterTexts('en');

function report(pasted: string, assumed: Partial<Assumptions> = {}) {
  const cluster = clusterOf(pasted, assumed);
  const rows = rowsOf(cluster);
  const result = assess(text, cluster, rows);
  return {
    ...result,
    risks: result.findings.map(({ risk }) => `${risk.severity} ${risk.code}`),
    why: result.findings.map(({ why }) => why).join(' '),
    assumptions: assumedSentences(text, cluster).join(' '),
    failover: rows.find(({ failure }) => failure.id === 'node:pve1')?.guests.find(({ id }) => id === 100)
      ?.outcome,
  };
}

const filled = (id: string, percent: number, available = 100 - percent): Edit => [
  'pvesm',
  new RegExp(`^(${id} .*active).*`, 'm'),
  `$1 100000000 ${percent}000000 ${available}000000 ${percent}.00%`,
];
const status = (word: string): Edit => ['pvesh', /("id":"qemu\/100".*?"status":")running/, `$1${word}`];

describe('a fill level', () => {
  it.each([
    [79, []],
    [80, ['warning fullPool']],
    [95, ['critical fullPool']],
  ])('of %i percent gives %j', (percent, risks) => {
    expect(report(soundText('pair', filled('guests', percent))).risks).toEqual(risks);
  });

  it('counts the space that a file system reserves only once little else is left', () => {
    expect(report(soundText('pair', filled('pbs', 77, 18))).verdict).toBe('ok');
    expect(report(soundText('pair', filled('pbs', 94, 0))).why).toContain('pbs (100% full)');
  });

  it('is never critical for preallocated disks', () => {
    const { risks, failover } = report(soundText('san', filled('guests', 100)), {
      hasRedundantStorage: true,
    });
    expect([risks, failover?.kind]).toEqual([['warning fullPool'], 'back']);
  });

  it('is replaced by a later run of the collecting command, as are states', () => {
    const broken = soundText('pair', filled('guests', 99), status('io-error'));
    expect(report(broken + soundText('pair')).verdict).toBe('ok');
    expect(report(soundText('pair') + broken).risks).toEqual(['critical guestHalted', 'critical fullPool']);
  });
});

describe('the status of a VM', () => {
  it.each([
    ['io-error', 'critical guestHalted'],
    ['guest-panicked', 'critical guestHalted'],
    ['paused', 'warning guestPaused'],
  ])('counts as %s although qm list says running', (word, risk) => {
    expect(report(soundText('pair', status(word)))).toMatchObject({
      risks: [risk],
      why: expect.stringContaining(word),
      notChecked: [],
    });
  });

  it('is quoted if it is unknown', () => {
    expect(report(soundText('pair', status('dozing')))).toMatchObject({
      verdict: 'incomplete',
      notChecked: [expect.stringContaining('VMID 100: dozing')],
    });
  });
});

describe('a failover target', () => {
  const oneCpu: Edit = ['pvesh', /("id":"node\/pve2".*?"maxcpu":)\d+/, '$11'];

  it('does not start a VM with more cores, which HA then tries elsewhere', () => {
    expect(report(soundText('pair', oneCpu))).toMatchObject({
      risks: ['warning cpu'],
      failover: { reason: 'noCpu' },
    });
    expect(report(soundText('ceph', oneCpu))).toMatchObject({
      risks: ['warning cpu'],
      failover: { kind: 'back', node: 'pve3' },
    });
  });

  it('leaves a guest unreachable without its VLAN, and still costs data', () => {
    const { failover, why, summary } = report(
      soundText('pair', ['pve2 cat', /bridge-vids .*/, 'bridge-vids 2-19 30']),
    );
    expect(failover).toMatchObject({ reason: 'unreachable', node: 'pve2' });
    expect(why).toContain('vmbr0, VLAN 20 on pve2');
    expect(summary).toContain('loss: since the last replication');
  });
});

describe('backups', () => {
  it.each([
    ['in a VM of that name', ['', /\bmail\b/, 'backup']],
    [
      'in a VM with that cloud-init address',
      ['grep', /(.*101.conf:)memory/, '$1ipconfig0: ip=192.0.2.30/24\n$&'],
    ],
    ['on localhost', ['storage.cfg', 'backup.example.com', 'localhost']],
    [
      'in a directory on CephFS',
      ['storage.cfg', /pbs: pbs\n.*/, 'dir: pbs\n\tpath /mnt/pve/cephfs/dump\n\tshared 1'],
    ],
  ] as const)('are not safe %s', (_, edit) => {
    expect(report(soundText('ceph', edit)).risks).toEqual(['warning localBackup']);
  });

  it('are not placed in a guest of the same name with another address', () => {
    const named: Edit[] = ['grep', 'pvesh', 'pct list'].map((where) => [where, 'wiki', 'backup']);
    expect(report(soundText('pair', ...named)).verdict).toBe('ok');
  });

  it.each(['2026-03-01 02:00', '2031-03-01 02:00'])('do not count if they run only on %s', (day) => {
    expect(report(soundText('pair', ['jobs.cfg', /schedule .*/, `schedule ${day}`])).risks).toEqual([
      'warning noBackup',
    ]);
  });
});

describe('external storage', () => {
  it.each(['san', 'nfs'] as const)('on %s is a warning until it is declared redundant', (name) => {
    expect(report(soundText(name))).toMatchObject({
      risks: expect.arrayContaining(['warning externalStorage']),
      notChecked: [],
    });
    expect(report(soundText(name), { hasRedundantStorage: true })).toMatchObject({
      verdict: 'ok',
      risks: [],
      assumptions: expect.stringContaining('guests survives'),
    });
  });

  it('follows the output where that disproves the assumption', () => {
    const risksAfter = (name: 'san' | 'nfs', edit: Edit) =>
      report(soundText(name, edit), { hasRedundantStorage: true }).risks;
    expect(risksAfter('nfs', ['storage.cfg', '10.2.0.50', '10.2.0.11'])).toContain('critical servedStorage');
    expect(risksAfter('san', ['interfaces', /auto nic4\n.*\n.*/, ''])).toEqual(['note storageNetwork']);
  });
});

describe('the wording', () => {
  it('gives the worst downtime and loss', () => {
    expect(report(soundText('pair')).summary).toMatch(
      /^Found: no risk in what was checked\..*: \d\smin.*loss: up to 15\smin\.$/,
    );
    expect(report(soundText('pair', ['replication.cfg', '*/15', 'sun 01:00'])).summary).toMatch(
      /loss: up to 7\sdays\.$/,
    );
    expect(report(soundText('ceph')).summary).toMatch(/loss: none\.$/);
  });

  it('asks once for what an excerpt lacks, and takes its links from corosync-cfgtool', () => {
    const excerpt = pasteOf(
      soundOutputs('ceph').filter(({ node, command }) => node === 'pve1' && /^pvecm|^corosync/.test(command)),
    );
    expect(report(excerpt)).toMatchObject({
      risks: [],
      notChecked: [expect.stringContaining('collecting command')],
    });
    expect(clusterOf(excerpt).assumptions.links).toBe(2);
  });

  it('names the removed node that left a guest file', () => {
    const { notChecked } = report(
      soundText('pair', ['grep', END, '/etc/pve/nodes/old/qemu-server/900.conf:memory: 512\n']),
    );
    expect(notChecked[0]).toMatch(/not in the cluster.*“old”/);
  });
});

it('does not tell how to add a copy that would not fit', () => {
  const { findings } = report(
    soundText(
      'ceph',
      ['pool ls', "'guests' replicated size 3", "'guests' replicated size 2"],
      ['ceph status', /usage:.*/, 'usage: 7 TiB used, 3 TiB / 10 TiB avail'],
    ),
  );
  expect(findings.find(({ risk }) => risk.code === 'cephSize')).toMatchObject({
    commands: [],
    fix: expect.stringMatching(/^Do not change guests yet[^→]*Add disks[^→]*$/),
  });
});

it('names the prerequisites of a new QDevice before the old one is removed', () => {
  const commands =
    report(soundText('pair', ['corosync.conf', '192.0.2.40', '192.0.2.80'])).findings[0]?.commands ?? [];
  expect(JSON.stringify(commands)).toMatch(/SSH login.*qdevice remove.*qdevice setup/);
});

it('does not say that all guests keep running while one is halted', () => {
  const cluster = clusterOf(soundText('pair', status('io-error')));
  const effects = rowsOf(cluster).flatMap((row) =>
    rowText(text, cluster.inventory, row).effects.map((effect) => effect.text),
  );
  expect(effects).toContain('No further guest stops.');
  expect(effects).not.toContain('All guests keep running.');
});
