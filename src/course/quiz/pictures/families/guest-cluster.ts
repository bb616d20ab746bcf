/** Computes for two kinds of quiz question whether a node's guests can move to the other nodes' free memory. */
import { majorityOf } from '#simulator/quorum/votequorum.ts';

/** `usb` and `pci` are VMs with a passed-through device. */
const KINDS = ['vm', 'ct', 'usb', 'pci'] as const;

export interface GuestFacts {
  /** Each node's guests and free memory in GiB, such as `ct16 vm8 free24`, or `off`. */
  readonly nodes: readonly string[];
  readonly qdevice?: 'on' | 'off' | undefined;
}

export interface Guest {
  readonly kind: (typeof KINDS)[number];
  readonly gib: number;
}

export interface GuestNode {
  readonly name: string;
  readonly isOff: boolean;
  readonly guests: readonly Guest[];
  readonly free: number;
}

export const gibOf = (guests: readonly Guest[]): number => guests.reduce((sum, { gib }) => sum + gib, 0);

export function nodesOf({ nodes }: GuestFacts): readonly GuestNode[] {
  return nodes.map((node, at) => ({
    name: `PMX${at + 1}`,
    isOff: node === 'off',
    guests: node.split(' ').flatMap((word) => {
      const kind = KINDS.find((one) => word.startsWith(one));
      return kind ? { kind, gib: Number(word.slice(kind.length)) } : [];
    }),
    free: Number(node.split('free')[1] ?? 0),
  }));
}

/** The votes that remain when one more node is off. */
export function votesOf({ nodes, qdevice }: GuestFacts): { votes: number; all: number; isQuorate: boolean } {
  const votes = nodes.filter((node) => node !== 'off').length - 1 + Number(qdevice === 'on');
  const all = nodes.length + Number(qdevice !== undefined);
  return { votes, all, isQuorate: votes >= majorityOf(all) };
}

type Move = readonly [guest: Guest, to: GuestNode];

/** Every way to place the guests one by one, in any order, until none of the rest fits. */
function placements(guests: readonly Guest[], others: readonly GuestNode[], done: Move[] = []): Move[][] {
  const all = guests.flatMap((guest) => {
    const rest = guests.filter((other) => other !== guest);
    const roomy = others.filter((to) => to.free - gibOf(arrivalsOn(to, done)) >= guest.gib);
    return roomy.flatMap((to) => placements(rest, others, [...done, [guest, to]]));
  });
  return all.length > 0 ? all : [done];
}

export const arrivalsOn = ({ name }: GuestNode, moves: readonly Move[]): readonly Guest[] =>
  moves.flatMap(([guest, to]) => (to.name === name ? guest : []));

export interface Evacuation {
  readonly node: GuestNode;
  /** The placement that moves the most guest memory. */
  readonly moves: readonly Move[];
  /** The first obstacle: a guest that cannot move live, too little memory, or too few votes. */
  readonly verdict: Exclude<Guest['kind'], 'vm'> | 'room' | 'quorum' | 'fine';
  /** The free memory would be enough in total, but its pieces are too small. */
  readonly isSplit: boolean;
  /** The guests fit, but only in some of the possible placements. */
  readonly needsCare: boolean;
}

export function evacuationsOf(facts: GuestFacts): readonly Evacuation[] {
  const running = nodesOf(facts).filter(({ isOff }) => !isOff);
  const { isQuorate } = votesOf(facts);
  return running.map((node) => {
    const others = running.filter((other) => other !== node);
    const movable = node.guests.filter(({ kind }) => kind === 'vm');
    const leftBy = (moves: Move[]): number => gibOf(node.guests) - gibOf(moves.map(([guest]) => guest));
    const all = placements(movable, others);
    const moves = all.reduce((best, one) => (leftBy(one) < leftBy(best) ? one : best));
    const fits = leftBy(moves) === 0;
    const pinned = node.guests.map(({ kind }) => kind).find((kind) => kind !== 'vm');
    const verdict = pinned ?? (fits ? (isQuorate ? 'fine' : 'quorum') : 'room');
    const isSplit =
      verdict === 'room' && others.reduce((sum, { free }) => sum + free, 0) >= gibOf(node.guests);
    const needsCare = fits && all.some((one) => leftBy(one) > 0);
    return { node, moves, verdict, isSplit, needsCare };
  });
}
