/**
 * Generates quiz questions that ask which node can be rebooted without an outage: its guests must migrate live and fit,
 * and quorum must remain. `draw` samples a random question, and the build drops duplicates of equal `shape`.
 */
import type { CaseSource } from '../family.ts';
import { evacuationsOf, type GuestFacts } from './guest-cluster.ts';
import { drawNode, faultsOf, type GuestRules, guestFamily, guestShape } from './guest-family.ts';

export const MAINTENANCE: GuestRules = {
  id: 'maintenance',
  decides: ({ verdict }) => verdict === 'fine' || verdict === 'quorum',
  // If memory is free only in pieces, moving other guests first might make room.
  canAsk: ({ isSplit }) => !isSplit,
};

export const maintenanceCases: CaseSource<GuestFacts> = {
  family: /* @__PURE__ */ guestFamily(MAINTENANCE),
  draw(level, random) {
    const count = random.pick(level === 1 ? [3] : level === 2 ? [2, 2, 3, 4] : [4]);
    const kind = (): string => random.pick(['vm', 'vm', 'vm', 'vm', 'ct', 'ct', 'usb', 'pci']);
    const nodes = Array.from({ length: count }, () => drawNode(random, kind()));
    if (level > 1 && count > 2 && random.int(0, 2) > 0) nodes[random.int(0, count - 1)] = 'off';
    const qdevice = count % 2 === 0 && random.pick(['on', 'on', 'off', false]);
    const facts = this.family.schema.safeParse({ nodes, ...(qdevice && { qdevice }) }).data;
    const all = facts ? evacuationsOf(facts) : [];
    // From level 2 on, one node's guests must be movable. Level 3 also needs a node that fails for lack of memory.
    const needsSums = level < 3 || all.some(({ verdict }) => verdict === 'room');
    return level === 1 || (all.some(MAINTENANCE.decides) && needsSums) ? facts : undefined;
  },
  shape: guestShape,
  brokenParts: faultsOf,
};
