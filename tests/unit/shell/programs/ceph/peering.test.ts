import { describe, expect, it } from 'vitest';
import { presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../../../support/shell.ts';

const MINUTE_MS = 60_000;

function cluster(minSize: number) {
  const { run, advance } = openShell(presets['trio-ceph']);
  run('PMX1', `for pool in $(ceph osd pool ls); do ceph osd pool set $pool min_size ${minSize}; done`);
  const osds = (verb: 'start' | 'stop', ...ids: number[]) => {
    for (const id of ids) run(`PMX${id + 1}`, `systemctl ${verb} ceph-osd@${id}`);
    advance(1000);
  };
  // With min_size 1, osd.0 alone takes the writes of these five minutes.
  osds('stop', 1, 2);
  advance(5 * MINUTE_MS);
  return { run, advance, osds, status: () => run('PMX1', 'ceph -s').stdout };
}

describe('placement groups whose newest writes are missing', () => {
  it('are down until the OSD with those writes is back, and only then recover', () => {
    const { osds, advance, status } = cluster(1);
    expect(status()).toContain('client:');
    osds('stop', 0);
    osds('start', 1, 2);
    advance(30 * MINUTE_MS);
    expect(status()).toContain('Reduced data availability: 81 pgs inactive, 81 pgs down');
    expect(status()).toMatch(/^ +81 down$/m);
    expect(status()).not.toMatch(/client:|recovery:|degraded/);
    osds('start', 0);
    expect(status()).toMatch(/recovering[\s\S]*client:/);
    advance(30 * MINUTE_MS);
    expect(status()).toContain('HEALTH_OK');
  });

  it('have unfound objects when that OSD fails during recovery', () => {
    const { osds, advance, status } = cluster(1);
    osds('start', 1, 2);
    osds('stop', 0);
    advance(5 * MINUTE_MS);
    expect(status()).toMatch(/HEALTH_ERR[\s\S]*Possible data damage: \d+ pgs recovery_unfound/);
    expect(status()).not.toContain('client:');
  });

  it('stay incomplete when that OSD is replaced by an empty one', () => {
    const { run, osds, advance, status } = cluster(1);
    osds('stop', 0);
    osds('start', 1, 2);
    run('PMX1', 'ceph osd out 0; pveceph osd destroy 0 --cleanup');
    run('PMX1', `pveceph osd create /dev/${presets['trio-ceph'].ceph?.disks[0]?.device}`);
    advance(30 * MINUTE_MS);
    expect(status()).toMatch(/3 osds: 3 up[\s\S]* 81 incomplete/);
  });
});

describe('placement groups with a current copy', () => {
  it('survive the same failures with min_size 2', () => {
    const { osds, advance, status } = cluster(2);
    osds('stop', 0);
    osds('start', 1, 2);
    advance(3 * MINUTE_MS);
    expect(status()).toContain('client:');
  });

  it('survive the loss of the former only copy once recovery has finished', () => {
    const { osds, advance, status } = cluster(1);
    osds('start', 1, 2);
    advance(30 * MINUTE_MS);
    osds('stop', 0);
    expect(status()).toContain('client:');
  });
});
