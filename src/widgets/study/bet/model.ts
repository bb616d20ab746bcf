/**
 * The learner's bet on a power cut: a guess of downtime and data loss, either for the two-node cluster alone or for
 * all three architectures (single node, dual node and Ceph).
 */

import type { Range } from '#availability/issue.ts';
import { readDuration } from '#availability/notation/duration.ts';
import type { Duration } from '#availability/notation/time-unit.ts';
import { type Architecture, architectures } from '#course/three-architectures/architectures.ts';

export const guessKinds = ['downtime', 'lostData'] as const;
export type GuessKind = (typeof guessKinds)[number];

/** Both guesses for one architecture. */
type Guess = Readonly<Record<GuessKind, Duration>>;
export type Bet = Readonly<Partial<Record<Architecture, Guess>> & { 'dual-node': Guess }>;

/** The simulated downtime and data loss, as formatted durations and in seconds. */
type Answer = Readonly<Record<GuessKind, string>> & {
  readonly seconds: Readonly<Record<GuessKind, number>>;
  readonly worstLossMs?: number | undefined;
};
export type Answers = Readonly<Partial<Record<Architecture, Answer>>>;

/** Returns the architectures that a bet covers. */
export function architecturesOf(bet: Bet): readonly Architecture[] {
  return architectures.filter((architecture) => bet[architecture]);
}

/** A bet that is still being filled in. */
export type BetDraft = Readonly<Record<Architecture, Readonly<Partial<Record<GuessKind, Duration>>>>>;

export const emptyBetDraft: BetDraft = { 'single-node': {}, 'dual-node': {}, ceph: {} };

/** The limits of a guess in hours: from zero to one year. */
export const guessRange: Range = { minimum: 0, maximum: 8_760 };

/** Returns the draft with one guess set, or removed if it is undefined. */
export function withGuess(
  draft: BetDraft,
  architecture: Architecture,
  kind: GuessKind,
  guess: Duration | undefined,
): BetDraft {
  const { [kind]: _, ...others } = draft[architecture];
  return { ...draft, [architecture]: guess ? { ...others, [kind]: guess } : others };
}

/** Returns the bet if the draft has all guesses for these architectures, and otherwise undefined. */
export function completeBet(
  draft: BetDraft,
  required: readonly Architecture[] = architectures,
): Bet | undefined {
  const dual = completeGuess(draft['dual-node']);
  if (required.every((architecture) => architecture === 'dual-node')) return dual && { 'dual-node': dual };
  const single = completeGuess(draft['single-node']);
  const ceph = completeGuess(draft.ceph);
  return single && dual && ceph ? { 'single-node': single, 'dual-node': dual, ceph } : undefined;
}

function completeGuess({ downtime, lostData }: BetDraft[Architecture]): Guess | undefined {
  return downtime && lostData ? { downtime, lostData } : undefined;
}

/** The result of reading a saved bet. */
export type StoredBet =
  | { readonly kind: 'none' }
  | { readonly kind: 'placed'; readonly wager: Bet }
  | { readonly kind: 'damaged' }
  | { readonly kind: 'newer' };

const version = 1;

/** Serialises a bet: the version, then `architecture:downtime,lostData` for each architecture. */
export function writeBet(bet: Bet): string {
  const token = ({ value, unit }: Duration) => `${value}${unit}`;
  const parts = architectures.flatMap((architecture) => {
    const guess = bet[architecture];
    return guess ? `${architecture}:${token(guess.downtime)},${token(guess.lostData)}` : [];
  });
  return [`v${version}`, ...parts].join('|');
}

/** Parses the output of `writeBet`. It distinguishes a newer version from damaged text. */
export function readBet(text: string | null): StoredBet {
  if (text === null) return { kind: 'none' };
  const [head = '', ...parts] = text.split('|');
  const savedVersion = /^v(\d+)$/u.exec(head)?.[1];
  if (savedVersion !== undefined && Number(savedVersion) > version) return { kind: 'newer' };
  if (savedVersion !== String(version)) return { kind: 'damaged' };
  let draft = emptyBetDraft;
  for (const architecture of architectures) {
    const part = parts.find((candidate) => candidate.startsWith(`${architecture}:`));
    const [downtime = '', lostData = ''] = part?.slice(architecture.length + 1).split(',') ?? [];
    draft = withGuess(draft, architecture, 'downtime', readToken(downtime));
    draft = withGuess(draft, architecture, 'lostData', readToken(lostData));
  }
  const bet = completeBet(draft, parts.length === 1 ? ['dual-node'] : architectures);
  return bet ? { kind: 'placed', wager: bet } : { kind: 'damaged' };
}

function readToken(text: string): Duration | undefined {
  const read = readDuration(text, 'en', 's', guessRange);
  return read.ok ? read.value : undefined;
}
