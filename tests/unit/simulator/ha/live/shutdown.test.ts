import { describe, expect, it } from 'vitest';
import { presets } from '#simulator/scenarios/presets.ts';
import { openShell } from '../../../support/shell.ts';

const MINUTE_MS = 60_000;
const groups = [['PMX2'], ['PMX1', 'PMX3']];

/** Creates three nodes with an HA guest on PMX2, for restarting that node's local resource manager (LRM). */
function clusterWithHaGuest() {
  const pveFiles = {
    'nodes/PMX2/qemu-server/100.conf': 'memory: 2048\nname: web1\n',
    'ha/resources.cfg': 'vm: 100\n\tstate started\n\n',
  };
  const shell = openShell({ ...presets.trio, pveFiles, runningForMs: 240_000 });
  const { world } = shell;
  return {
    ...shell,
    cutOff: () => shell.fault({ kind: 'partition', groups }),
    runsOn: () => Object.keys(world.guests.running).filter((host) => world.guests.running[host]?.['100']),
  };
}

describe('systemctl restart pve-ha-lrm', () => {
  it('waits until the manager has frozen its services, whose guests keep running', () => {
    const { world, type, advance, runsOn } = clusterWithHaGuest();
    type('PMX2', 'systemctl restart pve-ha-lrm');
    advance(1000);
    expect(world.shell.sessions.PMX2?.mode).toBe('busy');
    advance(MINUTE_MS);
    expect(world.shell.sessions.PMX2?.mode).toBe('prompt');
    advance(5 * MINUTE_MS);
    expect(world.os.PMX2?.bootCount).toBe(1);
    expect(runsOn()).toEqual(['PMX2']);
    expect(world.ha.hosts.PMX2?.lrm?.state.status).toBe('active');
  });

  it.each([0, 3, 10, 25, 40])('lets no guest run twice when the node was cut off %i s before', (seconds) => {
    const { world, type, advance, cutOff, runsOn } = clusterWithHaGuest();
    cutOff();
    advance(seconds * 1000);
    type('PMX2', 'systemctl restart pve-ha-lrm');
    for (let second = 0; second < 300; second++) {
      advance(1000);
      expect(runsOn().length).toBeLessThanOrEqual(1);
    }
    expect(world.os.PMX2?.bootCount).toBe(2);
  });

  // The round in between is not tested: there the services are unfrozen, but the LRM has neither lock nor watchdog
  // yet (as in LRM.pm).
  it.each([1, 5, 30])('lets no guest run twice when the node is cut off %i s later', (seconds) => {
    const { type, advance, cutOff, runsOn } = clusterWithHaGuest();
    type('PMX2', 'systemctl restart pve-ha-lrm');
    advance(seconds * 1000);
    cutOff();
    for (let second = 0; second < 300; second++) {
      advance(1000);
      expect(runsOn().length).toBeLessThanOrEqual(1);
    }
  });
});
