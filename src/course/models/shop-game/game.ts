/** The parts, safeguards and moves of the game "Try to close the shop", as plain data. Loads no simulator. */

/** Without `majority`, Corosync has `two_node: 1`, which it refuses together with a QDevice. */
export const SAFEGUARDS = ['mirror', 'replication', 'link', 'qdevice', 'ha', 'bond', 'majority'] as const;
export type Safeguard = (typeof SAFEGUARDS)[number];

export const CHALLENGES = ['closeShop', 'loseOrder', 'spareServer', 'missTen', 'sellTwice'] as const;
export type Challenge = (typeof CHALLENGES)[number];

export const NODES = ['PMX1', 'PMX2'] as const;
export type NodeName = (typeof NODES)[number];

export interface Part {
  readonly kind: 'node' | 'disk' | 'lan' | 'link' | 'replication' | 'qdevice' | 'qdeviceCable';
  readonly node?: NodeName;
  /** Tells two parts of a kind apart. */
  readonly number?: 1 | 2;
  /** The part exists only with this safeguard. */
  readonly needs?: Safeguard;
}

/** Everything that can be broken, in the order of the handles. Links hold these names. */
export const PARTS = {
  pmx1: { kind: 'node', node: 'PMX1' },
  disk1a: { kind: 'disk', node: 'PMX1', number: 1 },
  disk1b: { kind: 'disk', node: 'PMX1', number: 2, needs: 'mirror' },
  lan1a: { kind: 'lan', node: 'PMX1', number: 1 },
  lan1b: { kind: 'lan', node: 'PMX1', number: 2, needs: 'bond' },
  link0: { kind: 'link', number: 1 },
  link1: { kind: 'link', number: 2, needs: 'link' },
  replication: { kind: 'replication', needs: 'replication' },
  pmx2: { kind: 'node', node: 'PMX2' },
  disk2a: { kind: 'disk', node: 'PMX2', number: 1 },
  disk2b: { kind: 'disk', node: 'PMX2', number: 2, needs: 'mirror' },
  lan2a: { kind: 'lan', node: 'PMX2', number: 1 },
  lan2b: { kind: 'lan', node: 'PMX2', number: 2, needs: 'bond' },
  qdevice: { kind: 'qdevice', needs: 'qdevice' },
  qcable: { kind: 'qdeviceCable', needs: 'qdevice' },
} as const satisfies Record<string, Part>;
export type PartId = keyof typeof PARTS;

export interface Game {
  /** The safeguards that are switched off. */
  readonly without: readonly Safeguard[];
  /** Each move breaks a part, or repairs it if it is broken. A repaired disk is a new one. */
  readonly moves: readonly PartId[];
}

export const NEW_GAME: Game = { without: [], moves: [] };
export const MOVES_MAX = 40;

export const partOf = (id: PartId): Part => PARTS[id];

export function partsIn({ without }: Pick<Game, 'without'>): readonly PartId[] {
  const isPresent = ({ needs }: Part): boolean => needs === undefined || !without.includes(needs);
  return (Object.keys(PARTS) as PartId[]).filter((id) => isPresent(PARTS[id]));
}

export function brokenParts({ moves }: Pick<Game, 'moves'>): readonly PartId[] {
  return [...new Set(moves)].filter((id) => moves.filter((move) => move === id).length % 2 === 1);
}

/** The same moves with one safeguard switched over. Moves on a part that goes with it are dropped. */
export function withSafeguard(game: Game, safeguard: Safeguard, isOn: boolean): Game {
  const isCoupled = safeguard === (isOn ? 'qdevice' : 'majority');
  const switched: readonly Safeguard[] = isCoupled ? ['qdevice', 'majority'] : [safeguard];
  const without = SAFEGUARDS.filter((one) => (switched.includes(one) ? !isOn : game.without.includes(one)));
  const parts = partsIn({ without });
  return { without, moves: game.moves.filter((move) => parts.includes(move)) };
}
