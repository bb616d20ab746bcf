import { describe, expect, it } from 'vitest';
import { factsOfKey } from '#course/quiz/pictures/entry.ts';
import { failover } from '#course/quiz/pictures/families/failover.ts';
import { answerOf, CASE_LEVELS } from '#course/quiz/pictures/family.ts';
import { pictureEntries } from '#site/quizzes/pictures.ts';
import { bankCases } from './cases.ts';
import { NICS, powerOff, shopOutcomes, unplug, WITNESS } from './played-cluster.ts';

/** The simulator has no bond, so its one LAN card keeps its cable while one of the two is whole. */
function faultsOf({ fault, at, bond }) {
  const host = `PMX${at}`;
  return {
    power: [powerOff(host)],
    isolate: Object.values(NICS).map((nic) => unplug(host, nic)),
    lan: bond ? [] : [unplug(host, NICS.lan)],
    link: [unplug('PMX1', NICS.link1)],
    links: [unplug('PMX1', NICS.link1), unplug('PMX1', NICS.link2)],
    qdevice: [powerOff(WITNESS)],
  }[fault];
}

function outcomesOf(facts) {
  const { shop, ha, replica, qdevice, links, next, off } = facts;
  const design = {
    nodes: next ? 3 : 2,
    hasDevice: qdevice !== 'none',
    links: { lan: 0, one: 1, two: 2, halved: 2 }[links],
    shop: `PMX${shop}`,
    ha,
    replica,
    priorities: next && ha ? `PMX${shop}:30,PMX${next}:20,PMX${6 - shop - next}:10` : undefined,
  };
  const earlier = [
    qdevice === 'off' && powerOff(WITNESS),
    links === 'halved' && unplug('PMX2', NICS.link2),
    off && powerOff(`PMX${off}`),
  ];
  return shopOutcomes(design, earlier.filter(Boolean), faultsOf(facts), 5);
}

const answerTo = (facts) => answerOf(failover.ask(facts, 'en')).replace('home', `PMX${facts.shop}`);

describe('the shop’s fate', () => {
  it('agrees with the simulator, whichever node is the HA master and whenever the fault comes', () => {
    const examples = pictureEntries('en')
      .filter(({ family }) => family === 'failover')
      .map(({ example }) => factsOfKey(example, failover));
    const cases = [...examples, ...bankCases('failover').map(({ facts }) => facts)];
    for (const facts of cases.flatMap((one) => [one, failover.twin(one, 'en').facts]))
      expect.soft(outcomesOf(facts), JSON.stringify(facts)).toEqual([answerTo(facts)]);
  });

  it.each(CASE_LEVELS)('does not reward the guess that the shop stays where it is (level %i)', (level) => {
    const cases = bankCases('failover').flatMap((one) => (one.level === level ? one.facts : []));
    const hits = cases.filter((facts) => answerTo(facts) === `PMX${facts.shop}`).length;
    const chance = cases.reduce((sum, { next }) => sum + (next ? 1 / 4 : 1 / 3), 0);
    expect((hits - chance) / cases.length).toBeLessThan(0.07);
  });

  it('refuses a fault in a part that the picture does not have', () => {
    const pair = { shop: 1, ha: true, replica: true, qdevice: 'none', links: 'one', bond: false };
    const isAccepted = (fault) => failover.schema.safeParse({ ...pair, ...fault }).success;
    expect(isAccepted({ fault: 'link' })).toBe(true);
    expect(
      [{ fault: 'links' }, { fault: 'qdevice' }, { fault: 'power' }, { fault: 'power', at: 3 }].filter(
        isAccepted,
      ),
    ).toEqual([]);
  });
});
