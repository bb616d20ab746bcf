/** Ceph reports the replicas that actually exist, rather than the configured number. */
import { describe, expect, it } from 'vitest';
import { sampleCluster } from './ceph-cluster.ts';

/** The sample's 1,021 objects take 103 s to copy. */
const BACKFILL_MS = 120_000;

function cluster() {
  const { run, advance } = sampleCluster();
  const on = (osd: number, line: string) => {
    const typed = run(`pve${(osd % 3) + 1}`, line);
    advance(100);
    return typed;
  };
  const destroy = (osd: number) => {
    on(osd, `ceph osd out ${osd}; systemctl stop ceph-osd@${osd}`);
    expect(on(osd, `pveceph osd destroy ${osd} --cleanup`).exitCode).toBe(0);
  };
  return {
    advance,
    on,
    replace(osd: number) {
      destroy(osd);
      on(osd, 'pveceph osd create /dev/sdb');
    },
    ceph: (line: string) => run('pve1', `ceph ${line}`),
    status: () => run('pve1', 'ceph -s').stdout,
    /** RAW USE and PGS in `ceph osd df`. */
    fill(osd: number) {
      const row = run('pve1', `ceph osd df | grep '^ ${osd} '`).stdout.trim().split(/ {2,}/);
      return [row[5], Number(row.at(-2))];
    },
  };
}

describe('a replaced OSD', () => {
  it('leaves objects degraded until backfill has finished', () => {
    const { replace, advance, status, fill } = cluster();
    replace(0);
    expect(status()).toMatch(/HEALTH_WARN[\s\S]* 33 remapped pgs[\s\S]*1020\/3063 objects degraded/);
    expect(status()).toContain('32 active+undersized+degraded+remapped+backfill_wait');
    expect(status()).not.toContain('misplaced');
    expect(fill(0)[1]).toBe(0);
    advance(50_000);
    expect(status()).toMatch(/HEALTH_WARN[\s\S]* 52\d\/3063 objects degraded/);
    advance(BACKFILL_MS);
    expect([status().includes('HEALTH_OK'), fill(0)]).toEqual([true, ['3.9 GiB', 33]]);
  });

  it('can be followed by the next replacement once backfill has finished', () => {
    const { replace, advance, status, ceph } = cluster();
    for (const osd of [0, 1, 2]) {
      expect(ceph(`osd ok-to-stop ${osd}`).exitCode).toBe(0);
      replace(osd);
      advance(BACKFILL_MS);
    }
    expect(status()).toMatch(/HEALTH_OK[\s\S]*33 active\+clean\n/);
  });

  it('blocks I/O if the next OSD is replaced too early, and recovers from the last copy', () => {
    const { replace, advance, status, ceph } = cluster();
    replace(0);
    expect(ceph('osd ok-to-stop 1')).toMatchObject({
      exitCode: 16,
      stdout: expect.stringContaining('"ok_to_stop":false'),
      stderr: 'Error EBUSY: unsafe to stop osd(s) at this time (33 PGs are or would become offline)\n',
    });
    replace(1);
    expect(status()).toMatch(/pgs not active[\s\S]*undersized\+degraded\+remapped\+backfill_wait\+peered/);
    advance(2 * BACKFILL_MS);
    expect(status()).toContain('HEALTH_OK');
  });

  it('loses the data if the last full copy is replaced too', () => {
    const { replace, advance, status } = cluster();
    for (const osd of [0, 1, 2]) replace(osd);
    advance(10 * BACKFILL_MS);
    expect(status()).toMatch(/HEALTH_WARN[\s\S]*pgs incomplete/);
    expect(status()).not.toContain('recovery:');
  });

  it('cannot serve alone, and resumes backfill when a source returns', () => {
    const { replace, on, advance, status, fill } = cluster();
    replace(0);
    advance(30_000);
    for (const osd of [1, 2]) on(osd, `systemctl stop ceph-osd@${osd}`);
    const before = fill(0)[0];
    advance(BACKFILL_MS);
    expect(status()).toMatch(/Reduced data availability: .* pgs down/);
    expect(fill(0)[0]).toBe(before);
    for (const osd of [1, 2]) on(osd, `systemctl start ceph-osd@${osd}`);
    advance(BACKFILL_MS);
    expect(status()).toContain('HEALTH_OK');
  });
});

describe('an added OSD', () => {
  it('takes over PGs from the old OSD one by one, with all copies present meanwhile', () => {
    const { on, advance, status, fill } = cluster();
    on(0, 'pveceph osd create /dev/sdc');
    expect(fill(0)).toEqual(['3.9 GiB', 33]);
    expect(status()).toMatch(/HEALTH_OK[\s\S]*objects misplaced[\s\S]* 1 +active\+remapped\+backfilling/);
    advance(BACKFILL_MS);
    expect([fill(0)[1], fill(3)[1]]).toEqual([16, 17]);
    expect(status()).toContain('12 GiB used');
  });

  it('turns misplaced objects into degraded ones when the old one stops', () => {
    const { on, status } = cluster();
    on(0, 'pveceph osd create /dev/sdc');
    on(0, 'systemctl stop ceph-osd@0');
    expect(status()).toMatch(/10\d\d\/3063 objects degraded/);
    expect(status()).not.toContain('misplaced');
  });
});

describe('a changed pool', () => {
  it('keeps serving from the remaining copies when size falls while an OSD is down', () => {
    const { on, ceph, status } = cluster();
    on(2, 'systemctl stop ceph-osd@2');
    for (const pool of ['.mgr', 'vm-pool']) ceph(`osd pool set ${pool} size 2`);
    expect(ceph('health').stdout).toBe('HEALTH_WARN 1 osds down; 1 host (1 osds) down\n');
    expect(status()).toContain('active+clean+remapped');
    expect(ceph('osd ok-to-stop 1').exitCode).toBe(16);
  });

  it('has to copy the data again when size goes down and up', () => {
    const { ceph, advance, status } = cluster();
    ceph('osd pool set vm-pool size 2');
    expect(status()).toContain('7.8 GiB used');
    ceph('osd pool set vm-pool size 3');
    expect(status()).toMatch(/1019\/3063 objects degraded[\s\S]*7\.8 GiB used/);
    advance(BACKFILL_MS);
    expect(status()).toMatch(/HEALTH_OK[\s\S]*12 GiB used/);
  });

  it('gains no copies when its placement groups are split', () => {
    const { on, replace, status } = cluster();
    replace(0);
    expect(on(0, 'pveceph pool set vm-pool --pg_num 64').exitCode).toBe(0);
    expect(status()).toMatch(/65 pgs[\s\S]* 10\d\d\/3063 objects degraded/);
  });
});

describe('ceph osd safe-to-destroy', () => {
  it('agrees only when the data of an OSD is elsewhere', () => {
    const { on, ceph, advance } = cluster();
    ceph('osd out 0');
    advance(BACKFILL_MS);
    expect(ceph('osd safe-to-destroy osd.0')).toMatchObject({
      exitCode: 16,
      stderr: 'Error EBUSY: OSD(s) 0 have 33 pgs currently mapped to them. \n',
    });
    on(0, 'systemctl stop ceph-osd@0');
    expect(ceph('osd safe-to-destroy 0').exitCode).toBe(11);
    on(0, 'pveceph osd create /dev/sdc');
    advance(BACKFILL_MS);
    expect(ceph('osd safe-to-destroy 0')).toMatchObject({
      exitCode: 0,
      stderr: 'OSD(s) 0 are safe to destroy without reducing data durability.\n',
    });
  });

  it('refuses a call without a valid OSD', () => {
    const { ceph } = cluster();
    expect(ceph('osd safe-to-destroy').stderr).toContain('expected at least 1');
    expect(ceph('osd ok-to-stop x')).toMatchObject({
      exitCode: 22,
      stderr: expect.stringContaining("osd id 'x'"),
    });
    expect(ceph('osd ok-to-stop 0 --max 2').stderr).toContain('not simulated');
  });
});
