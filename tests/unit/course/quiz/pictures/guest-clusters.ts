/**
 * Checks the cases of `maintenance` and `spare-room`. The simulator plays migrations, votes and HA. Like a real node it
 * overcommits memory, so the questions' rule that guests need free RAM is checked by counting.
 */
import { begin } from '#course/quiz/templates/play.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { downtimes, isAnswering } from '#simulator/guests/heartbeat.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { createWorld } from '#simulator/scenario.ts';
import { customClusterSpec } from '#simulator/scenarios/custom-cluster.ts';

const PHASES_MS = [0, 3300, 7100];
const FIVE_MINUTES_MS = 300_000;
const DEVICES = { usb: 'usb0: host=1234:5678\n', pci: 'hostpci0: 0000:01:00.0\n' };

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
  return running.map((node) => {
    const others = running.filter((one) => one !== node);
    return { ...node, others: others.map(({ name }) => name), gaps: others.map(({ free }) => free) };
  });
}

/** Counts through all assignments of guests to gaps. Returns each guest's target, or undefined if they do not fit. */
export function targetsOf({ sizes, gaps, others }) {
  const assignments = Array.from({ length: gaps.length ** sizes.length }, (_, number) =>
    sizes.map((_, guest) => Math.floor(number / gaps.length ** guest) % gaps.length),
  );
  const fits = (places) =>
    gaps.every(
      (gap, at) => sizes.reduce((sum, size, guest) => sum + (places[guest] === at ? size : 0), 0) <= gap,
    );
  return assignments.find(fits)?.map((at) => others[at]);
}

const specOf = ({ nodes, qdevice }) =>
  customClusterSpec({ nodes: nodes.length, topology: qdevice ? 'qdevice' : 'cluster', ceph: 'none' });

const hostsOff = (facts) =>
  specOf(facts).hosts.filter(({ role }, at) => (role === 'pve' ? facts.nodes[at] : facts.qdevice) === 'off');

/**
 * Builds the pictured cluster with its memory and guests, and switches a node off for five minutes. HA prefers the
 * targets for that node's guests, and with `migrates` they are sent there first. Returns each guest's fate.
 */
export function playCase(facts, node, { migrates }) {
  const [spec, running, targets] = [specOf(facts), runningNodes(facts), targetsOf(node)];
  const guests = running.flatMap(({ name, sizes, kinds }) =>
    sizes.map((gib, at) => {
      const [id, kind] = [`1${name.at(-1)}${at}`, kinds[at]];
      const target = name === node.name ? targets?.[at] : undefined;
      return { id, gib, kind, type: kind === 'ct' ? 'ct' : 'vm', home: name, target };
    }),
  );
  const moving = guests.filter(({ target }) => target);
  const configOf = ({ id, gib, kind, home }) => [
    `nodes/${home}/${kind === 'ct' ? 'lxc' : 'qemu-server'}/${id}.conf`,
    `memory: ${gib * 1024}\n${DEVICES[kind] ?? ''}`,
  ];
  const ruleOf = ({ id, type, home, target }) =>
    `node-affinity: to${id}\n\tnodes ${home}:1,${target}:1\n\tresources ${type}:${id}\n\n`;
  const pveFiles = {
    ...Object.fromEntries(guests.map(configOf)),
    'ha/resources.cfg': guests.map(({ id, type }) => `${type}: ${id}\n\tstate started\n\n`).join(''),
    'ha/rules.cfg': moving.map(ruleOf).join(''),
  };
  const hosts = spec.hosts.map((host) => {
    const pictured = running.find(({ name }) => name === host.name);
    const gib = pictured?.sizes.reduce((sum, size) => sum + size, pictured.free);
    return pictured ? { ...host, memoryBytes: gib * 2 ** 30 } : host;
  });
  const { simulation, play } = begin({ cluster: { ...spec, hosts, pveFiles, runningForMs: 90_000 } });
  for (const { name } of hostsOff(facts)) powerOff(simulation, name);
  play('@ advance 30s');
  if (migrates)
    play(
      ...moving.map(({ id, type, target }) => `${node.name}# ha-manager migrate ${type}:${id} ${target}`),
      '@ advance 5m',
    );
  powerOff(simulation, node.name);
  play('@ advance 5m');
  const { answering, running: places } = simulation.world.guests;
  return guests.map((guest) => ({
    ...guest,
    host:
      isAnswering(simulation.world.guests, guest.id) &&
      Object.keys(places).find((host) => places[host][guest.id]),
    hasStopped: downtimes(answering[guest.id]).some(
      ({ sinceMs, untilAtMs }) => !(untilAtMs - sinceMs < 1000),
    ),
  }));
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
function worldsOf(facts, names) {
  const spec = specOf(facts);
  const pveFiles = {
    ...Object.fromEntries(
      names.map((name) => [`nodes/${name}/qemu-server/10${name.at(-1)}.conf`, 'memory: 2048\n']),
    ),
    'ha/resources.cfg': names.map((name) => `vm: 10${name.at(-1)}\n\tstate started\n\n`).join(''),
  };
  const worlds = new Map();
  for (let seed = 1; worlds.size < names.length; seed++) {
    if (seed > 64) throw new Error(`Only ${[...worlds.keys()]} became the master.`);
    const engine = engineOf(createWorld({ ...spec, pveFiles, runningForMs: 240_000 }, seed));
    for (const { name } of hostsOff(facts)) powerOff(engine, name);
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
