/** Tests `ceph` against the samples of the command reference, and its output when nodes and disks fail. */
import { describe, expect, it } from 'vitest';
import { shellDefinition } from '#shell/simulation.ts';
import { openShell } from '../../../support/shell.ts';
import { type InputStep, runUninterrupted, runWithCopies } from '../../copied-world.ts';
import { FSID, sampleCluster } from './ceph-cluster.ts';

const MINUTE_MS = 60_000;

const STATUS = `  cluster:
    id:     7c1a5f0e-3f0b-4a44-9f6e-6a2b8d1f90aa
    health: HEALTH_OK

  services:
    mon: 3 daemons, quorum pve1,pve2,pve3 (age 12m)
    mgr: pve1(active, since 14m), standbys: pve2, pve3
    osd: 3 osds: 3 up (since 8m), 3 in (since 8m)

  data:
    pools:   2 pools, 33 pgs
    objects: 1.02k objects, 3.9 GiB
    usage:   12 GiB used, 1.4 TiB / 1.4 TiB avail
    pgs:     33 active+clean

`;

const TREE = `ID  CLASS  WEIGHT   TYPE NAME      STATUS  REWEIGHT  PRI-AFF
-1         1.36469  root default
-3         0.45490      host pve1
 0    ssd  0.45490          osd.0      up   1.00000  1.00000
-5         0.45490      host pve2
 1    ssd  0.45490          osd.1      up   1.00000  1.00000
-7         0.45490      host pve3
 2    ssd  0.45490          osd.2      up   1.00000  1.00000
`;

describe('the samples of the command reference', () => {
  it('ceph -s of a healthy cluster', () => {
    const { run, world } = sampleCluster();
    const ago = (minutes: number) => world.kernel.nowMs - minutes * MINUTE_MS;
    Object.assign(world.ceph[FSID] ?? {}, {
      quorumSinceMs: ago(12),
      managerSinceMs: ago(14),
      upSinceMs: ago(8),
      inSinceMs: ago(8),
    });
    expect(run('pve1', 'ceph -s').stdout).toBe(STATUS);
  });

  it('ceph osd tree', () => {
    expect(sampleCluster().run('pve2', 'ceph osd tree').stdout).toBe(TREE);
  });

  it('one node down', () => {
    const { run, fault, advance } = sampleCluster();
    fault({ kind: 'power-off', host: 'pve2' });
    advance(2 * MINUTE_MS);
    const { stdout } = run('pve1', 'ceph -s');
    expect(stdout).toContain(`health: HEALTH_WARN
            1/3 mons down, quorum pve1,pve3
            1 osds down
            1 host (1 osds) down
            Degraded data redundancy: 1021/3063 objects degraded (33.333%), 33 pgs degraded, 33 pgs undersized
`);
    expect(stdout).toMatch(/mon: 3 daemons, quorum pve1,pve3 \(age \d+s\), out of quorum: pve2\n/);
    expect(stdout).toMatch(/osd: 3 osds: 2 up \(since \d+s\), 3 in \(since \d+m\)\n/);
    expect(stdout).toContain(' 33 active+undersized+degraded\n');
  });
});

describe('ceph', () => {
  it('gets no answer without a majority of monitors, and gives up after five minutes', () => {
    const { run, fault, advance } = openShell('trio-ceph');
    for (const host of ['PMX2', 'PMX3']) fault({ kind: 'power-off', host });
    advance(MINUTE_MS);
    const { stdout, stderr, exitCode, tookMs } = run('PMX1', 'ceph -s');
    expect([stdout, exitCode, tookMs]).toEqual(['', 1, 300_000]);
    expect(stderr).toContain('RADOS timed out');
  });

  it('keeps waiting in a copy of the World until the monitors answer', () => {
    const power = (kind: 'power-off' | 'power-on', host: string): InputStep => ({
      kind: 'hardware.fault',
      fault: { kind, host },
    });
    const steps: readonly InputStep[] = [
      { kind: 'shell.open', session: 'PMX1', host: 'PMX1' },
      power('power-off', 'PMX2'),
      power('power-off', 'PMX3'),
      { kind: 'advance', ms: 10_000 },
      { kind: 'shell.line', session: 'PMX1', text: 'ceph -s' },
      { kind: 'advance', ms: 5000 },
      power('power-on', 'PMX2'),
      { kind: 'advance', ms: MINUTE_MS },
    ];
    const definition = shellDefinition('trio-ceph', 3);
    const { world } = runWithCopies(definition, steps, 730);
    expect(world).toEqual(runUninterrupted(definition, steps));
    expect(world.output.map(({ text }) => text).join('')).toContain('quorum PMX1,PMX2 (age 0s)');
  });

  it('reports inactive PGs after two disk failures, and the effect of min_size 1', () => {
    const { run, fault, advance } = openShell('trio-ceph');
    for (const host of ['PMX2', 'PMX3']) fault({ kind: 'pull-disk', host, disk: 'nvme0n1' });
    advance(MINUTE_MS);
    expect(run('PMX1', 'ceph -s').stdout).toMatch(
      /100\.000% pgs not active[\s\S]*undersized\+degraded\+peered\n\n$/,
    );
    expect(run('PMX1', 'ceph health detail').stdout).toContain(
      '[WRN] PG_AVAILABILITY: Reduced data availability: 81 pgs inactive',
    );
    expect(run('PMX1', 'ceph osd pool set vm_nvme min_size 1').stderr).toBe('set pool 2 min_size to 1\n');
    expect(run('PMX1', 'ceph health').stdout).toContain('49 pgs inactive');
  });

  it('keeps a node in while noout is set', () => {
    const { run, fault, advance } = openShell('trio-ceph');
    run('PMX1', 'ceph osd set noout');
    fault({ kind: 'power-off', host: 'PMX3' });
    advance(11 * MINUTE_MS);
    expect(run('PMX1', 'ceph -s').stdout).toContain('2 up (since 10m), 3 in');
    run('PMX1', 'ceph osd unset noout');
    expect(run('PMX1', 'ceph -s').stdout).toContain('2 up (since 10m), 2 in (since 0s)');
  });

  it('says what is missing on a node without Ceph, and what is not simulated', () => {
    const { run } = openShell('trio');
    expect(run('PMX1', 'ceph -s')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('conf_read_file'),
    });
    expect(run('PMX1', 'ceph balancer on')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('not simulated'),
    });
  });
});

describe('rbd ls', () => {
  it('lists the disks in a pool with their snapshots, and who has locked one', () => {
    const { run } = openShell('trio-ceph');
    run('PMX1', 'qm snapshot 100 before');
    expect(run('PMX2', 'rbd ls vm_nvme').stdout).toBe('vm-100-disk-0\n');
    expect(run('PMX2', 'rbd ls -l vm_nvme').stdout).toBe(
      `NAME                  SIZE    PARENT  FMT  PROT  LOCK
vm-100-disk-0         32 GiB            2        excl
vm-100-disk-0@before  32 GiB            2
`,
    );
  });

  it("defaults to the pool 'rbd'", () => {
    const { exitCode, stderr } = openShell('trio-ceph').run('PMX1', 'rbd ls');
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining("error opening pool 'rbd'")]);
  });
});
