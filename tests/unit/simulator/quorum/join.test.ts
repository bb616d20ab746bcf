/** How a node handles Totem's join messages (`memb_join_process` in totemsrp.c). */
import { expect, test } from 'vitest';
import { isHeldUpBy, leavesRingBecauseOf, onJoinMessage } from '#simulator/quorum/join.ts';

type Gatherer = Parameters<typeof onJoinMessage>[0];

const RING = { lowestNodeId: 1, counter: 8, members: [1, 2, 3] };
const OPERATIONAL = { phase: 'operational' } as const;
const OLDER = { ring: { ...RING, counter: 4 } };
const STRANGER = { nodeId: 4, ring: { lowestNodeId: 4, counter: 4, members: [4] }, procList: [4] };
const KNOWS_ALL = { procList: [1, 2, 3, 4] };

/** Node 1 receives from node 2. Both gather in a ring with node 3, unless told otherwise. */
function pair(own: Partial<Gatherer>, from: Partial<Gatherer>): [Gatherer, Gatherer] {
  const gathering: Gatherer = {
    nodeId: 1,
    phase: 'gather',
    ring: RING,
    procList: [1, 2, 3],
    failedList: [],
    agreedWith: [],
  };
  return [
    { ...gathering, ...own },
    { ...gathering, nodeId: 2, ...from },
  ];
}

test.each<[string, Partial<Gatherer>, Partial<Gatherer>, Partial<Gatherer>, boolean]>([
  ['agrees with equal lists', { agreedWith: [3] }, {}, { agreedWith: [2, 3] }, false],
  ['starts to gather when a member does', OPERATIONAL, {}, { phase: 'gather', agreedWith: [2] }, true],
  [
    'learns a new node, and agrees anew',
    { agreedWith: [3] },
    KNOWS_ALL,
    { ...KNOWS_ALL, agreedWith: [] },
    true,
  ],
  ['adopts a failure from a member', {}, { failedList: [3] }, { failedList: [3] }, true],
  ['adopts no failure from another ring', {}, { ...STRANGER, failedList: [3] }, KNOWS_ALL, true],
  ['fails a sender that has failed it', {}, { failedList: [1, 3] }, { failedList: [2] }, true],
  ['admits a stranger with an older ring', OPERATIONAL, STRANGER, { ...KNOWS_ALL, phase: 'gather' }, true],
])('a node %s', (_, before, message, changes, sendsAgain) => {
  const [own, from] = pair(before, message);
  const expected = { ...own, ...changes };
  expect([onJoinMessage(own, from), own]).toEqual([sendsAgain, expected]);
});

test.each<[string, Partial<Gatherer>, Partial<Gatherer>]>([
  ['during commit', { phase: 'commit' }, KNOWS_ALL],
  ['that lists it as failed while its ring works', OPERATIONAL, { failedList: [1] }],
  ['that a member sent before the ring formed', OPERATIONAL, OLDER],
  ['with fewer nodes', {}, { procList: [1, 2] }],
  ['with fewer failures', { failedList: [3] }, {}],
  ['with new nodes from a failed sender', { failedList: [2] }, KNOWS_ALL],
  ['with more failures from a failed sender', { failedList: [2] }, { failedList: [2, 3] }],
  ['with only foreign failures', KNOWS_ALL, { ...STRANGER, ...KNOWS_ALL, failedList: [3] }],
])('a join message %s changes nothing', (_, before, message) => {
  const [own, from] = pair(before, message);
  expect([onJoinMessage(own, from), own]).toEqual([false, pair(before, message)[0]]);
});

test('only a gathering node is held up, and only by failures that it does not adopt', () => {
  const foreign = { ...STRANGER, failedList: [3] };
  expect(isHeldUpBy(...pair(KNOWS_ALL, foreign))).toBe(true);
  expect(isHeldUpBy(...pair({ ...KNOWS_ALL, ...OPERATIONAL }, foreign))).toBe(false);
  expect(isHeldUpBy(...pair(KNOWS_ALL, STRANGER))).toBe(false);
  expect(isHeldUpBy(...pair({}, { failedList: [3] }))).toBe(false);
});

test.each<[string, Partial<Gatherer>, boolean]>([
  ['a working member', OPERATIONAL, false],
  ['another working ring', { ...STRANGER, ...OPERATIONAL }, true],
  ['another ring with the same counter', { ...OPERATIONAL, ring: { ...RING, lowestNodeId: 2 } }, true],
  ['a later ring of the same nodes', { ...OPERATIONAL, ring: { ...RING, counter: 12 } }, true],
  ['a gathering member', {}, true],
  ['an outdated join', OLDER, false],
  ['a node in commit', { phase: 'commit' }, false],
])('a node decides whether to leave its ring for %s', (_, other, leaves) => {
  expect(leavesRingBecauseOf(...pair(OPERATIONAL, other))).toBe(leaves);
});
