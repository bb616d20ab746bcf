/** A cluster in the full simulator, against which the figures' outcomes are checked. */
import { clusterSubsystems } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { createWorld } from '#simulator/scenario.ts';

/** The files that make VM 100 on this node an HA guest. */
export const haShopOn = (node: string) => ({
  [`nodes/${node}/qemu-server/100.conf`]: 'memory: 2048\n',
  'ha/resources.cfg': 'vm: 100\n\tstate started\n\n',
});

export function simulatedCluster(spec, pveFiles = {}, seed = 1) {
  const world = createWorld(
    { ...spec, runningForMs: 240_000, pveFiles: { ...spec.pveFiles, ...pveFiles } },
    seed,
  );
  const engine = createEngine(
    world,
    clusterSubsystems.map((create) => create()),
  );
  let nowMs = 0;
  const fault = (one) => engine.apply({ kind: 'hardware.fault', fault: one });
  return {
    world,
    fault,
    /** Unplugs, or plugs in, both Corosync links of a node. */
    corosync: (kind: 'unplug' | 'plug', host: string) => {
      for (const nic of ['eno2', 'eno3']) fault({ kind, host, nic });
    },
    /** Runs for so many seconds, and returns the events of that time with their seconds since its start. */
    run: (seconds: number) => {
      const fromMs = nowMs;
      nowMs += seconds * 1000;
      engine.runUntil(nowMs);
      return world.events
        .filter(({ atMs }) => atMs >= fromMs)
        .map((event) => ({ ...event, seconds: (event.atMs - fromMs) / 1000 }));
    },
  };
}
