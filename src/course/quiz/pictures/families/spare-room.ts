/** N+1: which node's guests would not fit on the others? */
import type { CaseSource } from '../family.ts';
import { evacuationsOf, type GuestFacts } from './guest-cluster.ts';
import { drawNode, faultsOf, type GuestRules, guestFamily, guestShape } from './guest-family.ts';

export const SPARE_ROOM: GuestRules = {
  id: 'spare-room',
  decides: ({ verdict }) => verdict === 'room' || verdict === 'split',
  // Only memory may decide, and not the order in which the guests are placed.
  canAsk: ({ verdict, needsCare }) => ['fine', 'room', 'split'].includes(verdict) && !needsCare,
};

export const spareRoomCases: CaseSource<GuestFacts> = {
  family: /* @__PURE__ */ guestFamily(SPARE_ROOM),
  draw(level, random) {
    const count = random.pick(level === 1 ? [2, 3, 3, 3] : level === 2 ? [3] : [4]);
    const nodes = Array.from({ length: count }, () => drawNode(random, level === 3 ? 3 : 2));
    if (level === 3 && random.int(0, 2) > 0) nodes[random.int(0, 3)] = 'off free32';
    const facts = this.family.schema.safeParse({ nodes, ...(count % 2 === 0 && { qdevice: 'on' }) }).data;
    // Adding up is enough at level 1, but often not above it.
    const avoided = level === 1 ? 'split' : random.int(0, 1) === 0 && 'room';
    return facts && evacuationsOf(facts).some(({ verdict }) => verdict === avoided) ? undefined : facts;
  },
  shape: guestShape,
  brokenParts: faultsOf,
};
