import { describe, expect, it } from 'vitest';
import { factsOfKey } from '#course/quiz/pictures/entry.ts';
import { weakPoint } from '#course/quiz/pictures/families/weak-point.ts';
import { answerOf } from '#course/quiz/pictures/family.ts';
import { pictureEntries } from '#site/quizzes/pictures.ts';
import { bankCases } from './cases.ts';
import { NICS, powerOff, shopOutcomes, unplug, WITNESS } from './played-cluster.ts';

/** Each way from a node to the customers, as the parts that it needs. */
const WAYS = {
  single: { PMX1: [['cable1', 'switch1']], PMX2: [['cable2', 'switch1']] },
  bond: { PMX1: [['cable1', 'switch1'], ['switch1']], PMX2: [['cable2', 'switch1'], ['switch1']] },
  switches: { PMX1: [['cable1', 'switch1'], ['switch2']], PMX2: [['cable2', 'switch2'], ['switch1']] },
};

/** The simulator has one LAN card a node and no UPS of a node's own, so failed parts become what a node notices. */
function faultsOf({ lan, ups, qdevice }, failed) {
  const has = (part) => failed.includes(part);
  const faults = [1, 2].flatMap((id) => {
    const host = `PMX${id}`;
    const isOff = has(`node${id}`) || has(ups === 'shared' ? 'ups1' : `ups${id}`);
    const isCutOff = WAYS[lan][host].every((way) => way.some(has));
    return [
      isOff && powerOff(host),
      isCutOff && unplug(host, NICS.lan),
      qdevice === `vm${id}` && isOff && powerOff(WITNESS),
      qdevice === `vm${id}` && isCutOff && unplug(WITNESS, NICS.lan),
      has(`disk${id}`) && { kind: 'pull-disk', host, disk: 'nvme0n1' },
      has(`link${id}`) && unplug('PMX1', NICS[`link${id}`]),
    ];
  });
  return [...faults, has('qdevice') && powerOff(WITNESS)].filter(Boolean);
}

/** For each HA master and timer phase, whether the shop is still closed long after a failover would have ended. */
function closings(facts, part) {
  const { shop, qdevice, replica, links, disks, broken } = facts;
  // Only a failed disk can tell a mirror from a single disk, and fewer designs are faster to play.
  const design = {
    nodes: 2,
    hasDevice: qdevice !== 'none',
    links,
    shop: `PMX${shop}`,
    ha: true,
    replica,
    disks: part.startsWith('disk') ? disks : 2,
  };
  const earlier = faultsOf(facts, [broken]);
  const isNew = (fault) => !JSON.stringify(earlier).includes(JSON.stringify(fault));
  const outcomes = shopOutcomes(design, earlier, faultsOf(facts, [broken, part]).filter(isNew), 8);
  return [...new Set(outcomes.map((outcome) => outcome === 'none'))];
}

describe('single points of failure', () => {
  const cases = () => bankCases('weak-point').map(({ facts }) => facts);

  it('agree with the simulator, in which each part on offer fails', () => {
    const examples = pictureEntries('en')
      .filter(({ family }) => family === 'weak-point')
      .map(({ example }) => factsOfKey(example, weakPoint))
      .flatMap((facts) => [facts, weakPoint.twin(facts, 'en').facts]);
    for (const facts of [...examples, ...cases()]) {
      const answer = answerOf(weakPoint.ask(facts, 'en'));
      for (const part of facts.parts)
        expect.soft(closings(facts, part), `${part} in ${JSON.stringify(facts)}`).toEqual([part === answer]);
    }
  });

  it('are of every kind', () => {
    const kinds = cases().map((facts) => answerOf(weakPoint.ask(facts, 'en')).replace(/\d/, ''));
    expect(new Set(kinds)).toEqual(
      new Set(['qdevice', 'switch', 'cable', 'node', 'link', 'disk', 'ups', 'none']),
    );
  });

  it('are not asked if two parts on offer close the shop, or if a dead disk might cause a failover', () => {
    const design = { shop: 1, lan: 'single', ups: 'own', qdevice: 'own', replica: true, links: 2, disks: 1 };
    const isAccepted = (...parts) => weakPoint.schema.safeParse({ ...design, parts }).success;
    expect(isAccepted('switch1', 'node1', 'node2')).toBe(true);
    expect(isAccepted('switch1', 'cable1', 'node2')).toBe(false);
    expect(isAccepted('node1', 'node2', 'disk1')).toBe(false);
  });
});
