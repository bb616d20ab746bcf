/** Checks the cases of `maintenance` and `spare-room`. The simulator plays votes and HA, but places no guest by free memory. */
import { clusterSubsystems } from '../../../../../src/simulator/cluster.ts';
import { masterOf } from '../../../../../src/simulator/experiments/failover.ts';
import { downtimes, isAnswering } from '../../../../../src/simulator/guests/heartbeat.ts';
import { createEngine } from '../../../../../src/simulator/kernel/engine.ts';
import { cloneWorld } from '../../../../../src/simulator/kernel/simulation.ts';
import { createWorld } from '../../../../../src/simulator/scenario.ts';
import { customClusterSpec } from '../../../../../src/simulator/scenarios/custom-cluster.ts';

const PHASES_MS = [0, 3300, 7100];
const FIVE_MINUTES_MS = 300_000;

/** The running nodes. Each has the sizes and kinds of its guests, and the free memory of the others as `gaps`. */
export function runningNodes({ nodes }) {
  const running = nodes.flatMap((text, at) => {
    const words = [...text.matchAll(/([a-z]+)(\d+)/g)];
    const [sizes, kinds] = [words.map((word) => Number(word[2])), words.map((word) => word[1])];
    const node = {
      name: `PMX${at + 1}`,
      free: sizes.at(-1),
      sizes: sizes.slice(0, -1),
      kinds: kinds.slice(0, -1),
    };
    return text.includes('off') ? [] : node;
  });
  return running.map((node) => ({ ...node, gaps: running.flatMap((one) => (one === node ? [] : one.free)) }));
}

/** Counts through all assignments of guests to gaps. */
export function canFit({ sizes, gaps }) {
  return Array.from({ length: gaps.length ** sizes.length }).some((_, number) => {
    const gapOf = (guest) => Math.floor(number / gaps.length ** guest) % gaps.length;
    return gaps.every(
      (gap, at) => sizes.reduce((sum, size, guest) => sum + (gapOf(guest) === at ? size : 0), 0) <= gap,
    );
  });
}

const engineOf = (world) =>
  createEngine(
    world,
    clusterSubsystems.map((create) => create()),
  );
const powerOff = (engine, host) =>
  engine.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host } });
const wait = (engine, ms) => engine.runUntil(engine.world.kernel.nowMs + ms);

const cache = new Map();
function once(key, compute) {
  if (!cache.has(String(key))) cache.set(String(key), compute());
  return cache.get(String(key));
}

/** A settled cluster for each running node as the HA master. VM 10n is an HA guest on PMXn, unless that is off. */
function worldsOf({ nodes, qdevice }, names) {
  const spec = customClusterSpec({
    nodes: nodes.length,
    topology: qdevice ? 'qdevice' : 'cluster',
    ceph: 'none',
  });
  const pveFiles = {
    ...Object.fromEntries(
      names.map((name) => [`nodes/${name}/qemu-server/10${name.at(-1)}.conf`, 'memory: 2048\n']),
    ),
    'ha/resources.cfg': names.map((name) => `vm: 10${name.at(-1)}\n\tstate started\n\n`).join(''),
  };
  const off = spec.hosts.filter(({ name, role }) =>
    role === 'pve' ? !names.includes(name) : qdevice === 'off',
  );
  const worlds = new Map();
  for (let seed = 1; worlds.size < names.length; seed++) {
    if (seed > 64) throw new Error(`Only ${[...worlds.keys()]} became the master.`);
    const engine = engineOf(createWorld({ ...spec, pveFiles, runningForMs: 240_000 }, seed));
    for (const { name } of off) powerOff(engine, name);
    wait(engine, FIVE_MINUTES_MS);
    worlds.set(masterOf(engine.world), engine.world);
  }
  return [...worlds.values()];
}

/**
 * Switches a node off for five minutes, with each HA master and timer phase. Each run says whether the guests of the
 * other nodes never stopped, and whether the node's own guest was restarted.
 */
export function runsWithout(facts, node) {
  const names = runningNodes(facts).map(({ name }) => name);
  const layout = [facts.nodes.length, facts.qdevice, names];
  const play = (start, phaseMs) => {
    const engine = engineOf(cloneWorld(start, ['events']));
    wait(engine, phaseMs);
    powerOff(engine, node);
    wait(engine, FIVE_MINUTES_MS);
    const { guests } = engine.world;
    const ranThrough = (id) => isAnswering(guests, id) && downtimes(guests.answering[id]).length === 0;
    return {
      othersRan: names.every((name) => name === node || ranThrough(`10${name.at(-1)}`)),
      isRestarted: isAnswering(guests, `10${node.at(-1)}`),
    };
  };
  return once([layout, 'without', node], () =>
    once(layout, () => worldsOf(facts, names)).flatMap((world) => PHASES_MS.map((ms) => play(world, ms))),
  );
}
