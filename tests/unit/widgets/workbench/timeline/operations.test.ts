/** The timeline shows a cluster's ordinary operations as well as its faults. */
import { describe, expect, it } from 'vitest';
import { ROOT_PASSWORD } from '#simulator/scenarios/root-password.ts';
import { storyView } from '#widgets/workbench/timeline/story-view.ts';
import { openShell } from '../../../support/shell.ts';

/** `setup` runs on PMX1 before the timeline starts. */
function open(scenario: string, setup: readonly string[] = []) {
  const on = openShell(scenario);
  const type = (line: string | readonly string[], host = 'PMX1') => {
    const { exitCode, text } = on.run(host, line);
    expect(exitCode, text).toBe(0);
  };
  for (const line of setup) type(line);
  const startMs = on.simulation.nowMs;
  const firstRunSeq = (on.world.events.at(-1)?.seq ?? 0) + 1;
  const view = (lang: 'de' | 'en' = 'en') => storyView({ ...on.world, firstRunSeq }, lang, startMs);
  const phases = () => view()?.phases.slice(1) ?? [];
  const texts = () => view()?.events.map(({ text }) => text) ?? [];
  return { on, type, view, phases, texts, kinds: () => phases().map(({ kind }) => kind) };
}

const FILES = 'truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3';
const REPLICATED_VM = [
  'zpool create tank mirror sda sdb',
  'ssh PMX2 zpool create tank mirror sda sdb',
  'pvesm add zfspool vmdata --pool tank --content images --sparse 1',
  'qm create 100 --name web --scsi0 vmdata:8',
  'qm start 100',
  "pvesr create-local-job 100-0 PMX2 --schedule '*/5'",
  'sleep 400',
];

describe('setting up a cluster', () => {
  it('shows no interruption at any moment of a healthy creation and join', () => {
    const { on, type, view, phases, kinds } = open('empty-pair', ['sleep 60']);
    type('pvecm create lab');
    on.run('PMX2', ['pvecm add 192.0.2.11', ROOT_PASSWORD], 30_000);
    on.run('PMX2', 'yes', 0);
    for (let step = 0; step < 120; step++) {
      expect(phases().filter(({ state }) => state !== 'healthy')).toEqual([]);
      on.advance(500);
    }
    expect(kinds()).toEqual(['cluster-created', 'cluster-joined']);
    expect(view('de')?.events.at(-1)?.text).toBe('PMX2 ist dem Cluster beigetreten.');
  });

  it('still shows a service that the same line leaves stopped', () => {
    const { type, phases } = open('empty-pair', ['sleep 60']);
    type('pvecm create lab; systemctl stop pve-ha-crm');
    type('sleep 60');
    expect(phases()).toContainEqual(expect.objectContaining({ kind: 'unit-stopped', about: ['pve-ha-crm'] }));
  });
});

describe('replication and migration', () => {
  it('shows a requested run, and a failed one with its error', () => {
    const { type, view, kinds } = open('pair', REPLICATED_VM);
    type('pvesr schedule-now 100-0');
    type('sleep 90');
    expect(view()?.events.at(-1)?.text).toBe('Replication of VM 100 to PMX2 has succeeded.');
    type('zfs set quota=$(zfs get -Hpo value used tank) tank', 'PMX2');
    type('pvesr schedule-now 100-0');
    type('sleep 90');
    expect(kinds()).toEqual(['replication-done', 'dataset-changed', 'replication-failed']);
    expect(view()?.events.at(-1)?.detail).toMatch(/\w/);
  });

  it('lists only the latest routine run, and starts no phase for it', () => {
    const { type, texts, kinds } = open('pair', REPLICATED_VM);
    type('sleep 590');
    type('sleep 590');
    expect([texts(), kinds()]).toEqual([['Replication of VM 100 to PMX2 has succeeded.'], []]);
  });

  it('shows a migration, without the replication runs inside it', () => {
    const { type, kinds } = open('pair', REPLICATED_VM);
    type('qm migrate 100 PMX2 --online --with-local-disks');
    expect(kinds()).toEqual(['migration-begins', 'guest-moved']);
  });
});

describe('work on pools', () => {
  it.each([
    ['zpool scrub -w p', ['scrub-begins', 'scrub-ends']],
    ['zpool remove -w p /root/f1', ['removal-begins', 'removal-ends']],
    ['zpool attach -w p /root/f0 /root/f2', ['device-attached', 'resilver-begins', 'resilver-ends']],
    ['zfs snapshot p@a; zfs send p@a | zfs recv p/copy', ['snapshot-taken', 'snapshot-received']],
  ])('shows %s', (line, expected) => {
    const { type, kinds } = open('pair', [FILES, 'zpool create p /root/f0 /root/f1']);
    type(line);
    expect(kinds()).toEqual(expected);
  });

  it('shows a RAIDZ expansion', () => {
    const { type, texts } = open('pair', [FILES, 'zpool create p raidz1 /root/f0 /root/f1 /root/f2']);
    type('zpool attach -w p raidz1-0 /root/f3');
    expect(texts().slice(0, 2)).toEqual([
      'Pool p: RAIDZ expansion onto /root/f3 begins.',
      'Pool p: the RAIDZ expansion has finished.',
    ]);
  });

  it.each(['zpool add -f p /root/f3', 'zpool attach -w p raidz1-0 /root/f3', 'zpool create q /root/f3'])(
    'does not colour `%s` as healthy, because it may be a mistake',
    (line) => {
      const { type, phases } = open('pair', [FILES, 'zpool create p raidz1 /root/f0 /root/f1 /root/f2']);
      type(line);
      expect(new Set(phases().map(({ state }) => state))).toEqual(new Set(['unknown']));
    },
  );

  it('shows neither the setup nor a refused command', () => {
    const { on, view } = open('pair', [FILES, 'zpool create p /root/f0', 'zfs snapshot p@a']);
    expect(view()).toBeUndefined();
    expect(on.run('PMX1', 'zfs snapshot p@b@c').exitCode).not.toBe(0);
    expect(view()).toBeUndefined();
  });
});

it('shows when Ceph blocks and resumes I/O, and what becomes of an OSD', () => {
  const { on, kinds, texts } = open('trio-ceph');
  on.fault({ kind: 'power-off', host: 'PMX2' });
  on.advance(700_000);
  expect(kinds()).toEqual(expect.arrayContaining(['power-cut', 'ceph-blocks', 'osd-down', 'ceph-resumes']));
  expect(texts()).toContain('Ceph monitors in quorum: PMX1, PMX3');
});

it('names a lost Corosync link after the cable in the picture', () => {
  const { on, view } = open('pair-qdevice');
  on.simulation.apply({ kind: 'hardware.fault', fault: { kind: 'unplug', host: 'PMX1', nic: 'eno3' } });
  on.advance(20_000);
  expect(JSON.stringify(view('de'))).toContain(
    'verliert „Corosync 2“ (Link 1) und nutzt „Corosync 1“ (Link 0)',
  );
  expect(JSON.stringify(view())).toContain('loses “Corosync 2” (link 1) and uses “Corosync 1” (link 0)');
});
