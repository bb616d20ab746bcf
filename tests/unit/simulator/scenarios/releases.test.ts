import { describe, expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { pveReleases } from '#simulator/os/pve-releases.ts';
import { RELEASES, splitRelease, withRelease } from '#simulator/scenarios/releases.ts';

it('offers every simulated release, newest first', () => {
  const newestFirst = (one, other) => other.localeCompare(one, 'en', { numeric: true });
  expect(RELEASES).toEqual(Object.keys(pveReleases).sort(newestFirst));
});

describe('a lab with an older Proxmox VE', () => {
  it('has a name made of the lab and the release', () => {
    for (const release of RELEASES) {
      const name = withRelease('pair-qdevice', release);
      expect(splitRelease(name)).toEqual({ lab: 'pair-qdevice', release });
      expect(withRelease(name, '9.2')).toBe('pair-qdevice');
    }
  });

  it('runs that release on its nodes, and its QDevice has a vote', () => {
    const { world } = startSimulation('pair-qdevice-8.4');
    expect(world.os.PMX1?.packages['pve-manager']).toBe('8.4.1');
    expect(world.os.PMX1?.packages['corosync-qdevice']).toBe('3.0.3-1');
    expect(world.quorum.corosync.PMX1?.config.device).toBeDefined();
  });

  it('is rejected if the lab does not exist', () => {
    expect(() => startSimulation('castle-8.4')).toThrow(/no scenario 'castle-8.4'/);
  });
});
