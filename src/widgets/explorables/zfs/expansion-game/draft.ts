/** The command that the player is putting together. */
import type { Move, VdevType, Verb } from '../../../../course/models/expansion/move.ts';

export interface Draft {
  readonly verb: Verb;
  readonly type: VdevType;
  readonly isForced: boolean;
  readonly target: string | undefined;
  readonly disks: readonly string[];
}

export const EMPTY_DRAFT: Draft = {
  verb: 'add',
  type: 'stripe',
  isForced: false,
  target: undefined,
  disks: [],
};

const PLACEHOLDER = '…';

/** Operands that are not selected yet appear as placeholders. */
export function toMove({ verb, type, isForced, target = PLACEHOLDER, disks }: Draft): Move {
  if (verb === 'add') return { verb, type, isForced, disks: disks.length > 0 ? disks : [PLACEHOLDER] };
  if (verb === 'detach' || verb === 'remove') return { verb, target };
  return { verb, target, disk: disks[0] ?? PLACEHOLDER };
}

export function toDraft(move: Move): Draft {
  if (move.verb === 'add') return { ...EMPTY_DRAFT, ...move };
  return { ...EMPTY_DRAFT, verb: move.verb, target: move.target, disks: 'disk' in move ? [move.disk] : [] };
}

export function isComplete({ verb, target, disks }: Draft): boolean {
  const hasDisks = verb === 'detach' || verb === 'remove' || disks.length > 0;
  return hasDisks && (verb === 'add' || target !== undefined);
}

/** Keeps the part of the selection that the new command can use. */
export function withVerb(draft: Draft, verb: Verb): Draft {
  if (verb === 'add') return { ...draft, verb, target: undefined };
  return { ...draft, verb, disks: verb === 'attach' || verb === 'replace' ? draft.disks.slice(-1) : [] };
}

export function toggleSpare(draft: Draft, name: string): Draft {
  if (draft.disks.includes(name)) return { ...draft, disks: draft.disks.filter((disk) => disk !== name) };
  return { ...draft, disks: draft.verb === 'add' ? [...draft.disks, name] : [name] };
}
