import { describe, expect, it } from 'vitest';
import { clearErrors } from '#simulator/zfs/pool/clear.ts';
import { detachDevice } from '#simulator/zfs/pool/detach.ts';
import { bringOnline, forceFault, takeOffline } from '#simulator/zfs/pool/device-states.ts';
import { removeDevice } from '#simulator/zfs/pool/remove.ts';
import { livePoolSpace } from '#simulator/zfs/space/space.ts';
import { HOST, ruleOf, ZfsTestHost } from './test-host.ts';

function hostWithPool(vdevs: string, properties?: Record<string, string>): ZfsTestHost {
  const fixture = new ZfsTestHost();
  expect(ruleOf(fixture.create(vdevs, properties))).toBe('ok');
  return fixture;
}

const size = (fixture: ZfsTestHost) => livePoolSpace(fixture.pool).sizeBytes;

describe('attach', () => {
  it('turns a single disk into a mirror, and widens a mirror', () => {
    const fixture = hostWithPool('sda sdb');
    expect(ruleOf(fixture.attach('sdb', 'sdc'))).toBe('ok');
    expect(fixture.tree).toBe('sda mirror-1[sdb sdc]');
    fixture.wait(5000);
    expect(ruleOf(fixture.attach('sdc', 'sdd'))).toBe('ok');
    expect(fixture.tree).toBe('sda mirror-1[sdb sdc sdd]');
  });

  it.each([
    ['raidz1 sda sdb sdc', 'sda', 'sdd', 'attach.not-attachable'],
    ['raidz1 sda sdb sdc', 'raidz1-1', 'sdd', 'vdev.unknown'],
    ['mirror sdm sdn', 'sdm', 'sda', 'device.too-small'],
    ['sda spare sdb cache sdc', 'sdb', 'sdd', 'vdev.is-spare'],
    ['sda spare sdb cache sdc', 'sdc', 'sdd', 'vdev.is-cache'],
    ['mirror sda sdb', 'mirror-0', 'sdc', 'attach.not-attachable'],
    ['mirror sda sdb', 'sda', 'sdb', 'device.busy'],
  ])('in %s, attaching a disk to %s', (vdevs, name, device, rule) => {
    expect(ruleOf(hostWithPool(vdevs).attach(name, device))).toBe(rule);
  });

  it('expands a raidz vdev, which grows once the reflow ends and is then scrubbed', () => {
    const fixture = hostWithPool('raidz1 sda sdb sdc');
    const before = size(fixture);
    expect(ruleOf(fixture.attach('raidz1-0', 'sdd'))).toBe('ok');
    expect(fixture.tree).toBe('raidz1-0[sda sdb sdc sdd]');
    expect(size(fixture)).toBe(before);
    expect(ruleOf(fixture.attach('raidz1-0', 'sde'))).toBe('attach.expansion-running');
    fixture.wait(60_000);
    expect(size(fixture)).toBe(3_831_110_828_032);
    expect(fixture.pool.expansion?.state).toBe('finished');
    expect(fixture.pool.scan).toMatchObject({ function: 'scrub', state: 'finished' });
    expect(fixture.pool.features.raidz_expansion).toBe('active');
  });

  it('to a raidz vdev needs the raidz_expansion feature and a version that supports it', () => {
    const fixture = new ZfsTestHost();
    fixture.create('raidz1 sda sdb sdc', { ashift: '12' }, ['raidz_expansion']);
    expect(ruleOf(fixture.attach('raidz1-0', 'sdd'))).toBe('attach.expansion-feature-off');
    const old = new ZfsTestHost('2.2');
    old.create('raidz1 sda sdb sdc');
    expect(ruleOf(old.attach('raidz1-0', 'sdd'))).toBe('attach.not-attachable');
  });
});

describe('replace', () => {
  it('attaches the new disk, and detaches the old one after the resilver', () => {
    const fixture = hostWithPool('raidz1 sda sdb sdc');
    expect(ruleOf(fixture.replace('sdc', 'sdd'))).toBe('ok');
    expect(fixture.tree).toBe('raidz1-0[sda sdb replacing-2[sdc sdd]]');
    fixture.wait(10_000);
    expect(fixture.tree).toBe('raidz1-0[sda sdb sdd]');
    expect(ruleOf(fixture.add('sdc', 0, true))).toBe('ok');
  });

  it('with larger disks grows the pool at once with autoexpand, otherwise after online -e', () => {
    const fixture = hostWithPool('mirror sda sdb', { ashift: '12', autoexpand: 'on' });
    for (const [old, fresh] of [
      ['sda', 'sdm'],
      ['sdb', 'sdn'],
    ] as const) {
      fixture.replace(old, fresh);
      fixture.wait(10_000);
    }
    expect(size(fixture)).toBeGreaterThan(3_900_000_000_000);
    const off = hostWithPool('sda');
    off.replace('sda', 'sdm');
    off.wait(10_000);
    expect(size(off)).toBe(953_482_739_712);
    expect(off.do((ctx) => bringOnline(ctx, HOST, off.pool, 'sdm', true))).toMatchObject({ ok: true });
    expect(size(off)).toBeGreaterThan(3_900_000_000_000);
  });

  it('of a raidz vdev is an expansion', () => {
    const fixture = hostWithPool('raidz1 sda sdb sdc');
    expect(ruleOf(fixture.replace('raidz1-0', 'sdd'))).toBe('ok');
    fixture.wait(60_000);
    expect(fixture.tree).toBe('raidz1-0[sda sdb sdc sdd]');
  });
});

describe('detach', () => {
  it('turns a two-way mirror into a single disk at the same position', () => {
    const fixture = hostWithPool('mirror sda sdb mirror sdc sdd');
    const detach = (name: string) => ruleOf(fixture.do((ctx) => detachDevice(ctx, HOST, fixture.pool, name)));
    expect(detach('sdd')).toBe('ok');
    expect(detach('sdc')).toBe('detach.not-mirrored');
    expect(detach('mirror-0')).toBe('detach.not-mirrored');
    expect(fixture.tree).toBe('mirror-0[sda sdb] sdc');
  });
});

describe('remove', () => {
  const remove = (fixture: ZfsTestHost, name: string) =>
    ruleOf(fixture.do((ctx) => removeDevice(ctx, HOST, fixture.pool, name)));

  it('evacuates a mirror, leaving an indirect vdev', () => {
    const fixture = hostWithPool('mirror sda sdb mirror sdc sdd');
    expect(remove(fixture, 'mirror-1')).toBe('ok');
    expect(remove(fixture, 'mirror-1')).toBe('remove.already-running');
    fixture.wait(60_000);
    expect(fixture.tree).toBe('mirror-0[sda sdb] indirect-1');
    expect(ruleOf(fixture.add('mirror sdc sdd'))).toBe('ok');
    expect(fixture.tree).toBe('mirror-0[sda sdb] indirect-1 mirror-2[sdc sdd]');
    expect(ruleOf(fixture.add('raidz1 sde sdf sdg'))).toBe('add.parity-after-removal');
  });

  it.each([
    ['mirror sda sdb', 'mirror-0', 'remove.no-space'],
    ['raidz1 sda sdb sdc', 'raidz1-0', 'remove.no-space'],
    ['mirror sda sdb', 'sda', 'remove.not-removable'],
    ['mirror sda sdb raidz1 sdc sdd sde', 'mirror-0', 'remove.raidz-present'],
    ['raidz1 sda sdb sdc special mirror sdd sde', 'mirror-1', 'remove.raidz-present'],
    ['sda sdb', 'sdz', 'vdev.unknown'],
    ['sda log sdb', 'sdb', 'ok'],
    ['sda log mirror sdb sdc', 'sdb', 'remove.not-removable'],
    ['sda spare sdb', 'sdb', 'ok'],
    ['sda cache sdb', 'sdb', 'ok'],
  ])('in %s, removing %s', (vdevs, name, rule) => {
    expect(remove(hostWithPool(vdevs), name)).toBe(rule);
  });
});

describe('a device', () => {
  it('cannot go offline if it is required, and is resilvered when it comes back online', () => {
    const fixture = hostWithPool('raidz1 sda sdb sdc');
    const offline = (name: string) =>
      ruleOf(fixture.do((ctx) => takeOffline(ctx, HOST, fixture.pool, name, false)));
    expect(offline('sda')).toBe('ok');
    expect(fixture.tree).toBe('raidz1-0:degraded[sda:offline sdb sdc]');
    expect(offline('sdb')).toBe('vdev.is-required');
    expect(offline('raidz1-0')).toBe('vdev.is-group');
    expect(fixture.do((ctx) => bringOnline(ctx, HOST, fixture.pool, 'sda', false))).toEqual({
      ok: true,
      state: 'online',
    });
    fixture.wait(10_000);
    expect(fixture.pool.scan).toMatchObject({ function: 'resilver', state: 'finished' });
  });

  it('stays faulted after a forced fault until it is cleared', () => {
    const fixture = hostWithPool('mirror sda sdb');
    fixture.do((ctx) => forceFault(ctx, HOST, fixture.pool, 'sdb'));
    expect(fixture.tree).toBe('mirror-0:degraded[sda sdb:faulted]');
    expect(fixture.do((ctx) => bringOnline(ctx, HOST, fixture.pool, 'sdb', false))).toEqual({
      ok: true,
      state: 'faulted',
    });
    fixture.do((ctx) => clearErrors(ctx, HOST, fixture.pool));
    expect(fixture.tree).toBe('mirror-0[sda sdb]');
  });

  it('that is pulled is covered by a spare, which is free again after a replacement', () => {
    const fixture = hostWithPool('mirror sda sdb spare sdc');
    fixture.pull('sda');
    fixture.wait(10_000);
    expect(fixture.tree).toBe('mirror-0:degraded[spare-0:degraded[sda:removed sdc] sdb] spare sdc');
    expect(ruleOf(fixture.do((ctx) => removeDevice(ctx, HOST, fixture.pool, 'sdc')))).toBe(
      'remove.spare-in-use',
    );
    expect(ruleOf(fixture.replace('sda', 'sdd'))).toBe('ok');
    fixture.wait(10_000);
    expect(fixture.tree).toBe('mirror-0[sdd sdb] spare sdc');
  });

  it('that is plugged back in comes online automatically', () => {
    const fixture = hostWithPool('raidz1 sda sdb sdc');
    fixture.pull('sdb');
    fixture.wait(3000);
    expect(fixture.tree).toBe('raidz1-0:degraded[sda sdb:removed sdc]');
    fixture.plug('sdb');
    fixture.wait(5000);
    expect(fixture.tree).toBe('raidz1-0[sda sdb sdc]');
  });

  it('that is pulled without redundancy suspends the pool', () => {
    const fixture = hostWithPool('sda');
    fixture.pull('sda');
    fixture.wait(2000);
    expect(fixture.pool.isSuspended).toBe(true);
    expect(ruleOf(fixture.do((ctx) => clearErrors(ctx, HOST, fixture.pool)))).toBe('pool.io-error');
    fixture.plug('sda');
    expect(ruleOf(fixture.do((ctx) => clearErrors(ctx, HOST, fixture.pool)))).toBe('ok');
    expect(fixture.pool.isSuspended).toBe(false);
  });
});
