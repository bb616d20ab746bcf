/** The figures on the parts of a dual node beside the full simulator. */
import { describe, expect, it } from 'vitest';
import { planDisks } from '#course/models/cluster-planner/disks.ts';
import { planMemory } from '#course/models/cluster-planner/memory.ts';
import { ASSUMPTIONS } from '#course/models/cluster-planner/needs.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { isQuorate } from '#simulator/quorum/views.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { LAB_ADDRESSES } from '#site/figures/lab-addresses.ts';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { FIGURES } from '#widgets/figures/dual-node/DualNodeFigures.tsx';
import { wiringPlan } from '#widgets/figures/dual-node/wiring.tsx';
import { frameOf, restAfter, stopsFrom, textsIn } from './frames.ts';
import { haShopOn, simulatedCluster } from './simulated-cluster.ts';

const NODES = ['PMX1', 'PMX2'];
const OWN_LINKS = presets['pair-qdevice'];
/** Corosync has one link, which is the LAN. */
const SHARED_LAN = {
  ...OWN_LINKS,
  cluster: {
    ...OWN_LINKS.cluster,
    linkNumbers: [0],
    nodes: OWN_LINKS.cluster.nodes.map((node, at) => ({
      ...node,
      addresses: { 0: OWN_LINKS.hosts[at].addresses.lan },
    })),
  },
};

const badgesIn = (texts) => texts.filter((text) => ['quorum', 'no quorum', 'reset'].includes(text));
const badgesOf = ({ world }) => NODES.map((node) => (isQuorate(world, node) ? 'quorum' : 'no quorum'));
const eventsOf = (events, wanted) => events.filter(({ type }) => type === wanted);

function stopwatchIn(texts) {
  const [, minutes, seconds] = /(\d+):(\d\d)\smin/.exec(texts.join());
  return Number(minutes) * 60 + Number(seconds);
}

function duringBackup(spec, shopNode, seed) {
  const cluster = simulatedCluster(spec, haShopOn(shopNode), seed);
  cluster.fault({ kind: 'latency', network: 'lan', ms: 2000 });
  return cluster;
}

describe.each([1, 2, 3])('the figure on the backup (seed %i)', (seed) => {
  const figure = FIGURES.networks;
  const [, queued, lost, reset] = stopsFrom(figure, { ...restAfter(figure, 'backup'), time: 0 }).map((stop) =>
    textsIn(frameOf(figure, stop)),
  );

  it('takes quorum from the node that the QDevice does not vote for', () => {
    const cluster = duringBackup(SHARED_LAN, 'PMX2', seed);
    const votes = eventsOf(cluster.run(stopwatchIn(lost)), 'quorum.qnetd-vote');
    const chosen = votes.find(({ data }) => data.vote === 'ack').data.nodeId;
    expect(queued).toContain('are stuck');
    expect(badgesIn(lost)).toEqual(badgesOf(cluster));
    expect(lost).toEqual(expect.arrayContaining([`QDevice votes for PMX${chosen}`, 'open']));
  });

  it('resets the shop’s node within a round of the simulator', () => {
    const resets = eventsOf(duringBackup(SHARED_LAN, 'PMX2', seed).run(120), 'hardware.power-off');
    expect(resets).toMatchObject([{ host: 'PMX2', data: { reason: 'reset' } }]);
    expect(badgesIn(reset)).toEqual(['quorum', 'reset']);
    expect(reset).toEqual(expect.arrayContaining(['closed', 'turned away']));
    expect(Math.abs(resets[0].seconds - stopwatchIn(reset))).toBeLessThanOrEqual(HA_TIMEOUTS.roundS);
  });

  it('has the shop on PMX2, because the simulator would not stop it on PMX1', () => {
    expect(eventsOf(duringBackup(SHARED_LAN, 'PMX1', seed).run(300), 'guests.ended')).toEqual([]);
  });

  it('keeps quorum and the shop once Corosync has its own links', () => {
    const cluster = duringBackup(OWN_LINKS, 'PMX2', seed);
    const events = cluster.run(300);
    const texts = textsIn(frameOf(figure, restAfter(figure, 'backup', 'rewire')));
    expect([...eventsOf(events, 'quorum.lost'), ...eventsOf(events, 'guests.ended')]).toEqual([]);
    expect(badgesIn(texts)).toEqual(badgesOf(cluster));
    expect(texts).toEqual(expect.arrayContaining(['Backup', 'open']));
  });
});

it('fills the memory of PMX2 only once the simulator has restarted the shop there', () => {
  const clusters = [1, 2, 3, 4, 5, 6].map((seed) => simulatedCluster(OWN_LINKS, haShopOn('PMX1'), seed));
  const cluster = clusters.find(({ world }) => masterOf(world) !== 'PMX1');
  cluster.fault({ kind: 'power-off', host: 'PMX1' });
  const [started] = eventsOf(cluster.run(200), 'guests.started');
  const rest = restAfter(FIGURES.nodes, 'fail');
  const frames = Array.from({ length: Math.ceil(rest.time * 10) + 1 }, (_, at) =>
    textsIn(frameOf(FIGURES.nodes, { ...rest, time: at / 10 })),
  );
  const usedOnSecond = (texts) => Number.parseInt(texts[texts.lastIndexOf('RAM') + 1], 10);
  const filling = frames.find((texts) => usedOnSecond(texts) > 35);
  expect(started.host).toBe('PMX2');
  expect(filling).toContain('QDevice votes for PMX2');
  expect(Math.abs(started.seconds - stopwatchIn(filling))).toBeLessThanOrEqual(HA_TIMEOUTS.roundS);
  expect(usedOnSecond(frames.at(-1))).toBe(70);
});

it.each([
  [0.35, 'two guests now use 70', true],
  [0.4, 'The shop just fits: together, the guests need 80', true],
  [0.45, 'That is too much: together, the guests need 90', false],
  [0.5, 'That is too much: together, the guests need 100', false],
  [0.65, 'The shop does not fit: together, the guests need 130', false],
])('fits the shop into PMX2 only beside the host, at %d, whenever the slider is set', (value, says, fits) => {
  const { time, actions } = restAfter(FIGURES.nodes, 'fail');
  for (const at of [0, time]) {
    const frame = frameOf(FIGURES.nodes, { time, actions: [...actions, { name: 'ram', at, value }] });
    expect(frame.result).toContain(says);
    expect(textsIn(frame).includes('no room')).toBe(!fits);
    expect(textsIn(frame).includes('turned away')).toBe(!fits);
  }
});

it.each([0.35, 0.4, 0.45, 0.5])('agrees with the sizing model on a node of 64 GiB, at %d', (value) => {
  const needs = {
    ...ASSUMPTIONS,
    vms: 2,
    memoryGb: 2 * value * 64,
    dataTb: 1,
    rtoMinutes: 5,
    rpoMinutes: 15,
  };
  const { totalGb, neededGb, guestsGb } = planMemory('dual-node', needs, planDisks('dual-node', needs));
  const { time, actions } = restAfter(FIGURES.nodes, 'fail');
  const frame = frameOf(FIGURES.nodes, { time, actions: [...actions, { name: 'ram', at: 0, value }] });
  expect(textsIn(frame).includes('no room')).toBe(totalGb > 64);
  if (value === 0.4)
    expect(frame.detail).toContain(`another ${Math.round(((neededGb - guestsGb) / 64) * 100)}`);
});

it('gives each pool its own name tag, and the second one a disk only with replication', () => {
  const contents = FIGURES.pools.stills.map((moment) =>
    textsIn(frameOf(FIGURES.pools, moment)).filter((text) => /vmdata|disk|Replica/.test(text)),
  );
  expect(contents).toEqual([
    ['vmdata', 'Shop’s disk', 'vmdata', 'no disk'],
    ['vmdata', 'Shop’s disk', 'vmdata', 'Replica'],
  ]);
});

describe('the wiring plan', () => {
  it.each(['wide', 'narrow'])('shows five ports on each node (%s)', (layout) => {
    const texts = textsIn(frameOf(FIGURES.wiring, FIGURES.wiring.stills[0], 'en', layout));
    expect(texts.filter((text) => /^\d$/.test(text)).join('')).toBe('1122334455');
  });

  it('shows every address of the simulated cluster in both layouts', () => {
    const plan = wiringPlan(LAB_ADDRESSES);
    const texts = ['wide', 'narrow'].flatMap((layout) =>
      textsIn(frameOf(plan, plan.stills[0], 'en', layout)),
    );
    const simulated = OWN_LINKS.hosts.flatMap(({ addresses }) => Object.values(addresses));
    expect(texts.filter((text) => /^\d+\.\d+\./.test(text))).toEqual([...simulated, ...simulated]);
  });
});
