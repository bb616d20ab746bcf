/**
 * Generates quiz questions on N+1 capacity: which node's guests would not fit on the others if it failed? `draw`
 * samples a random question of a difficulty level, and the build drops duplicates of equal `shape`.
 */
import type { CaseSource } from '../family.ts';
import { evacuationsOf, type GuestFacts } from './guest-cluster.ts';
import { drawNode, faultsOf, type GuestRules, guestFamily, guestShape } from './guest-family.ts';

export const SPARE_ROOM: GuestRules = {
  id: 'spare-room',
  decides: ({ verdict }) => verdict === 'room',
  // Only memory may decide, and not the order in which the guests are placed.
  canAsk: ({ verdict, needsCare }) => ['fine', 'room'].includes(verdict) && !needsCare,
};

export const spareRoomCases: CaseSource<GuestFacts> = {
  family: /* @__PURE__ */ guestFamily(SPARE_ROOM),
  draw(level, random) {
    const count = random.pick(level === 1 ? [2, 3, 3, 3] : level === 2 ? [3] : [4]);
    const nodes = Array.from({ length: count }, () => drawNode(random));
    if (level === 3 && random.int(0, 2) > 0) nodes[random.int(0, 3)] = 'off';
    const facts = this.family.schema.safeParse({ nodes, ...(count % 2 === 0 && { qdevice: 'on' }) }).data;
    // Level 1 must be solvable by adding up free memory. Higher levels favour cases in which it is too fragmented.
    const deciding = facts && evacuationsOf(facts).find(SPARE_ROOM.decides);
    const isAvoided = deciding?.isSplit ? level === 1 : level > 1 && random.int(0, 1) === 0;
    return deciding && isAvoided ? undefined : facts;
  },
  shape: guestShape,
  brokenParts: faultsOf,
};
