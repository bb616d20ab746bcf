import { describe, expect, it } from 'vitest';
import { ceph, cephCases } from '#course/quiz/pictures/families/ceph.ts';
import { answerOf, NONE } from '#course/quiz/pictures/family.ts';
import { ioState } from '#simulator/ceph/groups.ts';
import { clusterSubsystems } from '#simulator/cluster.ts';
import { createEngine } from '#simulator/kernel/engine.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { createWorld } from '#simulator/scenario.ts';
import { customClusterSpec } from '#simulator/scenarios/custom-cluster.ts';
import { askedCases } from './asked-cases.ts';

const PHASES_MS = [0, 2300, 7100];
const MINUTE_MS = 60_000;

const engineOf = (world) =>
  createEngine(
    world,
    clusterSubsystems.map((create) => create()),
  );
const wait = (engine, ms) => engine.runUntil(engine.world.kernel.nowMs + ms);
const cephOf = ({ world }) => Object.values(world.ceph)[0];

/** The pictured cluster, in which Ceph had the time to heal what it can after each fault. */
function pictured({ nodes, size, minSize, noout }) {
  const {
    ceph: lab,
    pveFiles: _,
    ...spec
  } = customClusterSpec({ nodes: nodes.length, topology: 'cluster', ceph: 'running' });
  const monitors = lab.monitors.filter((_, at) => nodes[at].includes('mon') || !nodes.join().includes('mon'));
  const disks = lab.disks.filter((_, at) => /osd|failed/.test(nodes[at]));
  const pool = {
    ...lab.pools[1],
    size,
    minSize,
    pgCount: 64,
    autoscale: 'off',
    objects: 256,
    storedBytes: 0,
  };
  const engine = engineOf(
    createWorld(
      { ...spec, ceph: { fsid: lab.fsid, network: lab.network, monitors, disks, pools: [pool] } },
      1,
    ),
  );
  cephOf(engine).isNoout = noout === true;
  for (const [at, node] of nodes.entries()) {
    const host = `PMX${at + 1}`;
    if (!/off|failed/.test(node)) continue;
    const fault = node.includes('off')
      ? { kind: 'power-off', host }
      : { kind: 'pull-disk', host, disk: 'nvme0n1' };
    engine.apply({ kind: 'hardware.fault', fault });
    wait(engine, 15 * MINUTE_MS);
  }
  expect(ioState(cephOf(engine)), `${nodes}`).toBe('flows');
  return engine.world;
}

/** Whether writes hang one minute after the failure. The same must hold four minutes later. */
function stopsWrites(world, host, phaseMs) {
  const engine = engineOf(cloneWorld(world, ['events']));
  wait(engine, phaseMs);
  engine.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host } });
  const [early, late] = [1, 4].map((minutes) => {
    wait(engine, minutes * MINUTE_MS);
    return ioState(cephOf(engine));
  });
  expect(late).toBe(early);
  // With Corosync's quorum, HA resets no further node, so its master cannot matter.
  if (late === 'flows')
    expect(Object.keys(world.hardware.hosts).some((one) => quorumView(engine.world, one)?.isQuorate)).toBe(
      true,
    );
  return late !== 'flows';
}

describe('Ceph', () => {
  it('marks the nodes whose failure stops the writes in the simulator', () => {
    const cases = new Map(askedCases('ceph', ceph).map((facts) => [JSON.stringify(facts), facts]));
    const shapes = new Set();
    for (const [name, facts] of cases) {
      const world = pictured(facts);
      const hosts = facts.nodes.flatMap((node, at) => (node.includes('off') ? [] : `PMX${at + 1}`));
      for (const phaseMs of shapes.has(cephCases.shape(facts)) ? [0] : PHASES_MS) {
        const stoppers = hosts.filter((host) => stopsWrites(world, host, phaseMs));
        expect(answerOf(ceph.ask(facts, 'en')), name).toBe(stoppers.join(' ') || NONE);
      }
      shapes.add(cephCases.shape(facts));
    }
  });

  it.each([
    [
      'a lost Corosync quorum that Ceph would survive',
      ['on mon osd', 'on mon osd', 'on mon osd', 'off osd'],
      3,
      2,
    ],
    ['a last OSD that cannot report a failure', ['on mon osd', 'on mon osd', 'on mon failed'], 3, 1],
    [
      'a lost majority of monitors without a lost OSD',
      ['off mon', 'on mon', 'on mon osd', 'on osd', 'on osd'],
      3,
      2,
    ],
    ['a pool that has already stopped', ['on mon osd', 'on mon osd', 'on mon failed'], 3, 3],
    ['another size in the plain wording', ['on osd', 'on osd', 'on osd'], 2, 2],
  ])('refuses %s', (_, nodes, size, minSize) => {
    expect(ceph.schema.safeParse({ nodes, size, minSize }).success).toBe(false);
  });
});
