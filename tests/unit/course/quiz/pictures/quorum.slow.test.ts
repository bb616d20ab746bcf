import { describe, expect, it } from 'vitest';
import { tallyOf } from '#course/quiz/pictures/cluster-fate.ts';
import { factsOfKey } from '#course/quiz/pictures/entry.ts';
import { networkOf, quorum } from '#course/quiz/pictures/families/quorum.ts';
import { answerOf } from '#course/quiz/pictures/family.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { customClusterSpec } from '#simulator/scenarios/custom-cluster.ts';
import { pictureEntries } from '#site/quizzes/pictures.ts';
import { simulatedCluster } from '../../../widgets/figures/simulated-cluster.ts';
import { bankCases } from './cases.ts';
import { NICS, powerOff, unplug, WITNESS } from './played-cluster.ts';

const name = (id) => `PMX${id}`;

/** Each seed gives the timers other phases. No guest runs, so there is no HA master. */
function play({ upper, lower, off, cut, split, qdevice }, seed) {
  const nodes = upper.length + lower.length;
  const topology = qdevice === 'none' ? 'cluster' : 'qdevice';
  const { world, fault, run } = simulatedCluster(
    customClusterSpec({ nodes, topology, ceph: 'none' }),
    {},
    seed,
  );
  const separate = (some, others, networks) => {
    const pairs = some.flatMap((one) =>
      others.flatMap((other) => [
        [one, other],
        [other, one],
      ]),
    );
    for (const [from, to] of pairs)
      for (const network of networks) fault({ kind: 'cut-path', from, to, network });
  };
  for (const id of off) fault(powerOff(name(id)));
  if (qdevice === 'off') fault(powerOff(WITNESS));
  run(40 + seed * 3.3);
  if (split) separate(upper.map(name), lower.map(name), ['lan', 'corosync0', 'corosync1']);
  if (split && (qdevice === 'upper' || qdevice === 'lower'))
    separate([WITNESS], (qdevice === 'upper' ? lower : upper).map(name), ['lan']);
  for (const id of cut) for (const nic of Object.values(NICS)) fault(unplug(name(id), nic));
  run(90);
  return [...upper, ...lower].map((id) => ({ id, view: quorumView(world, name(id)) }));
}

describe('quorum after a split', () => {
  it('agrees with the simulator on who may act, and on each node’s votes', () => {
    const examples = pictureEntries('en')
      .filter(({ family }) => family === 'quorum')
      .map(({ example }) => factsOfKey(example, quorum));
    const cases = [...examples, ...bankCases('quorum').map(({ facts }) => facts)];
    for (const facts of cases.flatMap((one) => [one, quorum.twin(one, 'en').facts]))
      for (const seed of facts.qdevice === 'none' ? [1] : [1, 2, 3]) {
        const nodes = play(facts, seed);
        const acting = nodes.filter(({ view }) => view?.isQuorate).map(({ id }) => name(id));
        expect
          .soft(
            [acting.join(' ') || 'none', nodes.map(({ view }) => view?.totalVotes ?? 0)],
            JSON.stringify(facts),
          )
          .toEqual([
            answerOf(quorum.ask(facts, 'en')),
            nodes.map(({ id }) => tallyOf(networkOf(facts), id).votes),
          ]);
      }
  });

  it('refuses a QDevice with an odd number of nodes, and nodes that are missing or listed twice', () => {
    const trio = { upper: [1], lower: [2, 3], off: [], cut: [], split: true, qdevice: 'none' };
    const isAccepted = (change) => quorum.schema.safeParse({ ...trio, ...change }).success;
    expect(isAccepted({})).toBe(true);
    expect(
      [{ qdevice: 'both' }, { upper: [2] }, { upper: [4] }, { off: [4] }, { off: [1], cut: [1] }].filter(
        isAccepted,
      ),
    ).toEqual([]);
  });
});
