/** Tests inspecting, marking out and in, stopping and destroying OSDs, and the effects on the data. */
import { describe, expect, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';
import { sampleCluster } from './ceph-cluster.ts';

const OSD_DF = `ID  CLASS  WEIGHT   REWEIGHT  SIZE     RAW USE  DATA     OMAP  META  AVAIL    %USE  VAR   PGS  STATUS
 0    ssd  0.45490   1.00000  466 GiB  3.9 GiB  3.9 GiB   0 B   0 B  462 GiB  0.84  1.00   33      up
 1    ssd  0.45490   1.00000  466 GiB  3.9 GiB  3.9 GiB   0 B   0 B  462 GiB  0.84  1.00   33      up
 2    ssd  0.45490   1.00000  466 GiB  3.9 GiB  3.9 GiB   0 B   0 B  462 GiB  0.84  1.00   33      up
                       TOTAL  1.4 TiB   12 GiB   12 GiB   0 B   0 B  1.4 TiB  0.84
MIN/MAX VAR: 1.00/1.00  STDDEV: 0
`;

/** The cells of an OSD's line in `ceph osd df`. */
function osdDfRow(text: string, osd: number): readonly string[] {
  const line = text.split('\n').find((each) => each.startsWith(` ${osd} `)) ?? '';
  return line.trim().split(/ {2,}/);
}

describe('ceph osd df', () => {
  it('shows how full each OSD is, and how many placement groups it has', () => {
    const { run } = sampleCluster();
    expect(run('pve1', 'ceph osd df').stdout).toBe(OSD_DF);
    const tree = run('pve1', 'ceph osd df tree').stdout;
    expect(tree).toMatch(/^-1 +1\.36469 +- +1\.4 TiB .* 1\.00 +- +root default$/m);
    expect(tree).toMatch(/^ 1 +ssd .* up {10}osd\.1$/m);
  });
});

describe('ceph osd out', () => {
  it('keeps the third copy where it is when no other host can take it', () => {
    const { run, advance } = sampleCluster();
    expect(run('pve1', 'ceph osd out 2').stderr).toBe('marked out osd.2. \n');
    advance(700_000);
    expect(run('pve1', 'ceph osd tree').stdout).toMatch(/osd\.2 +up +0 +1\.00000$/m);
    const { stdout } = run('pve1', 'ceph -s');
    expect(stdout).toMatch(/HEALTH_OK[\s\S]*3 up .*, 2 in [\s\S]*1021\/3063 objects misplaced \(33\.333%\)/);
    expect(stdout).toContain('33 active+clean+remapped');
    expect(run('pve1', 'ceph osd in osd.2').stderr).toBe('marked in osd.2. \n');
    expect(run('pve1', 'ceph -s').stdout).toMatch(/pgs: +33 active\+clean\n/);
  });

  it('gradually moves the copies to another OSD of the host, and back', () => {
    const { run, advance } = sampleCluster();
    run('pve1', 'pveceph osd create /dev/sdc');
    advance(120_000);
    const before = Number(osdDfRow(run('pve1', 'ceph osd df').stdout, 0).at(-2));
    run('pve1', 'ceph osd out 0');
    const during = run('pve1', 'ceph osd df').stdout;
    expect(Number(osdDfRow(during, 0).at(-2))).toBe(before);
    expect(run('pve1', 'ceph -s').stdout).toContain(`${before - 1} active+remapped+backfill_wait`);
    advance(120_000);
    const after = run('pve1', 'ceph osd df').stdout;
    expect([osdDfRow(after, 0).at(-2), osdDfRow(after, 3).at(-2)]).toEqual(['0', '33']);
    expect(osdDfRow(after, 3)[5]).toBe('3.9 GiB');
    run('pve1', 'ceph osd in 0');
    expect(run('pve1', 'ceph -s').stdout).toMatch(/objects misplaced[\s\S]*backfilling/);
    advance(120_000);
    expect(run('pve1', 'ceph -s').stdout).toMatch(/pgs: +33 active\+clean\n/);
  });

  it('keeps the OSD out after its node has rebooted', () => {
    const { run, fault, advance } = sampleCluster();
    run('pve1', 'ceph osd out 2');
    fault({ kind: 'power-off', host: 'pve3' });
    advance(60_000);
    expect(run('pve1', 'ceph -s').stdout).toContain('33 active+undersized+degraded');
    fault({ kind: 'power-on', host: 'pve3' });
    advance(120_000);
    expect(run('pve1', 'ceph -s').stdout).toMatch(/3 up .*, 2 in [\s\S]*33 active\+clean\+remapped/);
  });

  it('reports OSDs that are already in, unknown or invalid', () => {
    const { run } = sampleCluster();
    expect(run('pve1', 'ceph osd in 2 7')).toMatchObject({
      exitCode: 0,
      stderr: 'osd.2 is already in. osd.7 does not exist. \n',
    });
    expect(run('pve1', 'ceph osd out first')).toMatchObject({
      exitCode: 22,
      stderr: "Error EINVAL: Expected option value to be integer, got 'first'invalid osd id-1\n",
    });
  });
});

describe('the service of an OSD', () => {
  it('is marked down at once when stopped, and catches up when started', () => {
    const { run, advance } = openShell('trio-ceph');
    run('PMX2', 'systemctl stop ceph-osd@1');
    advance(100);
    expect(run('PMX1', 'ceph health').stdout).toContain('1 osds down');
    expect(run('PMX2', 'journalctl -u ceph-osd@1 -n 1 --no-pager').stdout).toContain(
      'Stopped ceph-osd@1.service - Ceph object storage daemon osd.1.',
    );
    run('PMX2', 'pveceph start --service osd.1');
    advance(60_000);
    expect(run('PMX1', 'ceph health').stdout).toBe('HEALTH_OK\n');
  });

  it('fails without its disk', () => {
    const { run, fault, advance } = openShell('trio-ceph');
    const disk = { host: 'PMX2', disk: 'nvme0n1' } as const;
    fault({ kind: 'pull-disk', ...disk });
    expect(run('PMX2', 'systemctl is-active ceph-osd@1').stdout).toBe('failed\n');
    run('PMX2', 'reboot');
    advance(200_000);
    expect(run('PMX2', 'systemctl is-active ceph-osd@1').stdout).toBe('failed\n');
    fault({ kind: 'plug-disk', ...disk });
    expect(run('PMX2', 'systemctl is-active ceph-osd@1').stdout).toBe('active\n');
  });
});

const DESTROYED = `destroy OSD osd.0
Remove osd.0 from the CRUSH map
Remove the osd.0 authentication key.
Remove OSD osd.0
Remove osd.0 mclock max capacity iops settings from config
--> Zapping successful for OSD: 0
`;

describe('pveceph osd destroy', () => {
  it('removes an OSD that is out and stopped, and frees its disk when asked to', () => {
    const { run, advance } = sampleCluster();
    const refusal = (command: string) => run('pve1', command).stderr;
    expect(refusal('pveceph osd destroy 0')).toBe('osd is in use (in == 1)\n');
    expect(refusal('pveceph osd destroy 1')).toBe('OSD osd.1 does not belong to node pve1!\n');
    run('pve1', 'ceph osd out 0');
    expect(refusal('pveceph osd destroy 0')).toBe('osd is still running (up == 1)\n');
    expect(run('pve1', 'pveceph stop --service osd.0').exitCode).toBe(0);
    advance(100);
    expect(run('pve1', 'pveceph osd destroy 0 --cleanup').stdout).toBe(DESTROYED);
    expect(run('pve1', 'ceph osd tree').stdout).toMatch(/^-3 +0 +host pve1\n-5/m);
    expect(run('pve1', 'systemctl status ceph-osd@0').stderr).toContain('could not be found');
    expect(run('pve1', 'pveceph osd create /dev/sdb').exitCode).toBe(0);
  });

  it('leaves the disk occupied without --cleanup', () => {
    const { run, advance } = sampleCluster();
    run('pve1', 'ceph osd out 0');
    run('pve1', 'systemctl stop ceph-osd@0');
    advance(100);
    expect(run('pve1', 'pveceph osd destroy 0').exitCode).toBe(0);
    expect(run('pve1', 'pveceph osd create /dev/sdb').stderr).toBe("device '/dev/sdb' is already in use\n");
  });
});
