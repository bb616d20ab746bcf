import { describe, expect, it } from 'vitest';
import { shellSubsystems, shellWorld } from '#shell/simulation.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { presets } from '#simulator/scenarios/presets.ts';

const MINUTE_MS = 60_000;
const groups = [['PMX2'], ['PMX1', 'PMX3']];

/** Creates three nodes with an HA guest on PMX2, for restarting that node's local resource manager (LRM). */
function clusterWithHaGuest() {
  const pveFiles = {
    'nodes/PMX2/qemu-server/100.conf': 'memory: 2048\nname: web1\n',
    'ha/resources.cfg': 'vm: 100\n\tstate started\n\n',
  };
  const engine = createEngine(
    shellWorld({ ...presets.trio, pveFiles, runningForMs: 240_000 }, 1),
    shellSubsystems.map((make) => make()),
  );
  const { world } = engine;
  return {
    world,
    cutOff: () => engine.apply({ kind: 'hardware.fault', fault: { kind: 'partition', groups } }),
    wait: (ms: number) => engine.runUntil(world.kernel.nowMs + ms),
    type(text: string) {
      engine.apply({ kind: 'shell.open', session: 'x', host: 'PMX2' });
      engine.apply({ kind: 'shell.line', session: 'x', text });
    },
    runsOn: () => Object.keys(world.guests.running).filter((host) => world.guests.running[host]?.['100']),
  };
}

describe('systemctl restart pve-ha-lrm', () => {
  it('waits until the manager has frozen its services, whose guests keep running', () => {
    const { world, type, wait, runsOn } = clusterWithHaGuest();
    type('systemctl restart pve-ha-lrm');
    wait(1000);
    expect(world.shell.sessions.x?.mode).toBe('busy');
    wait(MINUTE_MS);
    expect(world.shell.sessions.x?.mode).toBe('prompt');
    wait(5 * MINUTE_MS);
    expect(world.os.PMX2?.bootCount).toBe(1);
    expect(runsOn()).toEqual(['PMX2']);
    expect(world.ha.hosts.PMX2?.lrm?.state.status).toBe('active');
  });

  it.each([0, 3, 10, 25, 40])('lets no guest run twice when the node was cut off %i s before', (seconds) => {
    const { world, type, wait, cutOff, runsOn } = clusterWithHaGuest();
    cutOff();
    wait(seconds * 1000);
    type('systemctl restart pve-ha-lrm');
    for (let second = 0; second < 300; second++) {
      wait(1000);
      expect(runsOn().length).toBeLessThanOrEqual(1);
    }
    expect(world.os.PMX2?.bootCount).toBe(2);
  });

  // The round in between is not tested: there the services are unfrozen, but the LRM has neither lock nor watchdog
  // yet (as in LRM.pm).
  it.each([1, 5, 30])('lets no guest run twice when the node is cut off %i s later', (seconds) => {
    const { type, wait, cutOff, runsOn } = clusterWithHaGuest();
    type('systemctl restart pve-ha-lrm');
    wait(seconds * 1000);
    cutOff();
    for (let second = 0; second < 300; second++) {
      wait(1000);
      expect(runsOn().length).toBeLessThanOrEqual(1);
    }
  });
});
