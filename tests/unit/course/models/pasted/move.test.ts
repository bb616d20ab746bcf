/** Pastes the pool planner's script for moving to a new pool into a working cluster. */
import { describe, expect, it } from 'vitest';
import { plannerSandboxStart } from '../../../../../src/widgets/explorables/zfs/pool-planner/terminal-start.ts';
import { WorkingCluster } from './cluster.ts';
import { copiedLines, MORE_PARITY, viewOf, withNames } from './planner.ts';

const START = plannerSandboxStart(MORE_PARITY);
const UNEDITED = copiedLines(viewOf(MORE_PARITY));
const SCRIPT = withNames(UNEDITED);

/** The commands of version 0.5.0. */
const SINGLE_SEND = [
  'zpool create -o ashift=12 tank-new raidz2 sde sdf sdg sdh sdi sdj',
  'zfs snapshot -r tank@move',
  'zfs send -R tank@move | zfs recv -F tank-new',
  'zpool export tank',
  'zpool export tank-new',
  'zpool import tank-new tank',
];

/** A real copy takes hours, in which the guests write and replication runs. */
const withSlowCopy = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => (/^zfs send -R \S+ \|/.test(line) ? [line, 'sleep 200'] : line));

const layoutOf = (cluster: WorkingCluster) => /raidz\d/.exec(cluster.paste(['zpool status tank']))?.[0];

describe.each([true, false])('moving to a new pool, HA: %s', (ha) => {
  it('loses no write, and replication goes on from its last snapshot', () => {
    const cluster = new WorkingCluster(START, ha);
    expect(cluster.paste(withSlowCopy(SCRIPT))).not.toMatch(/cannot|could not|fail|not simulated/i);
    expect(layoutOf(cluster)).toBe('raidz2');
    cluster.expectWorking(['outage']);
    expect(cluster.paste(['cat /var/log/pve/replicate/100-0'])).toContain('incremental sync');
    expect(cluster.paste(['zpool import'])).toMatch(/pool: tank-old\n.*raidz1/s);
    const snapshots = 'zfs list -H -t snapshot -o name';
    expect(cluster.paste([snapshots, `ssh PMX2 ${snapshots}`])).not.toContain('pool-move');
  });

  it('fails with a single send while the guests run', () => {
    const cluster = new WorkingCluster(START, ha);
    expect(cluster.paste(withSlowCopy(SINGLE_SEND))).toContain('pool is busy');
    expect(layoutOf(cluster)).toBe('raidz1');
  });

  it('loses writes with a single send if the guests stop for the export', () => {
    const cluster = new WorkingCluster(START, ha);
    const stop = ['qm shutdown 100', 'pct shutdown 101', 'sleep 90'];
    const lines = SINGLE_SEND.toSpliced(3, 0, ...stop);
    cluster.paste([...withSlowCopy(lines), 'qm start 100', 'pct start 101']);
    expect(layoutOf(cluster)).toBe('raidz2');
    expect(cluster.harms()).toContain('data-loss');
  });

  it('keeps the old pool if a running guest is not listed', () => {
    const cluster = new WorkingCluster(START, ha);
    expect(cluster.paste(withNames(UNEDITED, { vms: '' }))).toContain('pool is busy');
    expect(layoutOf(cluster)).toBe('raidz1');
    cluster.expectWorking(['outage']);
  });
});

it.each(['<STORAGE-ID>', '<VM-IDS>', '<CONTAINER-IDS>'])('nothing changes while %s remains', (open) => {
  const cluster = new WorkingCluster(START, true);
  const state = ['zpool history', 'cat /etc/pve/storage.cfg /etc/pve/replication.cfg'];
  const read = () => cluster.paste(state).replace(/^.*(__replicate_|zfs recv).*\n/gm, '');
  const before = read();
  cluster.paste(SCRIPT.map((line, at) => (UNEDITED[at]?.includes(open) ? UNEDITED[at] : line)));
  expect(read()).toBe(before);
  cluster.expectWorking();
});

it('the guests keep running if the new pool is too small', () => {
  const disks = START.bench.disks.map((bytes, slot) => (slot < 4 ? bytes : 2 ** 28));
  const cluster = new WorkingCluster({ ...START, bench: { ...START.bench, disks } }, true);
  expect(cluster.paste(SCRIPT)).toContain('out of space');
  expect(layoutOf(cluster)).toBe('raidz1');
  cluster.expectWorking();
});

describe('a guest that does not shut down', () => {
  const withoutAcpi = ['PMX1# qm set 100 --acpi 0', 'PMX1# qm stop 100', 'PMX1# qm start 100'];

  it('cancels the move', () => {
    const cluster = new WorkingCluster(START, false, withoutAcpi);
    expect(cluster.paste(SCRIPT)).toContain('timeout');
    expect(layoutOf(cluster)).toBe('raidz1');
    cluster.expectWorking();
  });

  it('is powered off by HA before the last snapshot', () => {
    const cluster = new WorkingCluster(START, false, [...withoutAcpi, 'PMX1# ha-manager add vm:100']);
    cluster.paste(SCRIPT);
    expect(layoutOf(cluster)).toBe('raidz2');
    cluster.expectWorking(['outage']);
  });
});

it('a replication job that was disabled stays disabled', () => {
  const cluster = new WorkingCluster(START, false, [
    'PMX1# pvesr disable 101-0',
    'PMX1# pvesr disable 102-0',
  ]);
  cluster.paste(SCRIPT);
  expect(cluster.paste(['pvesr list']).match(/(yes|no)$/gm)).toEqual(['yes', 'no', 'no']);
});
