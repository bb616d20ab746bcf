/** Describes the outcomes for the guests in one row of the failure table, or in several merged rows. */
import type { Tone } from '#course/base/tone.ts';
import type { Guest, Inventory, UnsharedDisk } from '../inventory.ts';
import type { DownReason, Outcome, Row } from '../report/types.ts';
import { diskLabel } from './disk-text.ts';
import { guestLabel, nameList } from './names.ts';
import type { ClusterTexts } from './texts.ts';
import { timeRangeText, timeText } from './time-text.ts';

export interface Statement {
  readonly tone: Tone;
  readonly text: string;
  readonly guests?: string;
}

export interface AffectedGuest {
  readonly guest: Guest;
  readonly outcome: Outcome;
  /** The guest is on the failure's node. */
  readonly isOwn: boolean;
}

const GUEST_NAMES_MAX = 12;
const EXAMPLES = 3;
/** With more statements than this, a row leaves out target nodes and devices. */
const DETAILED_MAX = 8;
const TONES = { down: 'failed', unknown: 'unknown', back: 'degraded', paused: 'degraded' } as const;
const WORST_FIRST = Object.keys(TONES);
const IN_PLACE: readonly DownReason[] = ['unreachable', 'storage', 'poolLost'];

const guestMaps = new WeakMap<Inventory, ReadonlyMap<number, Guest>>();

export function affectedGuestsOf(inventory: Inventory, { guests, failure }: Row): AffectedGuest[] {
  const byId = guestMaps.get(inventory) ?? new Map(inventory.guests.map((guest) => [guest.id, guest]));
  guestMaps.set(inventory, byId);
  return guests.flatMap(({ id, outcome }) => {
    const guest = byId.get(id);
    return guest ? [{ guest, outcome, isOwn: guest.node === failure.node }] : [];
  });
}

/** Whether the guest's pool is lost but another node has a replica of its disks. */
export function isSavedByReplica({ guest, outcome }: Pick<AffectedGuest, 'guest' | 'outcome'>): boolean {
  return (
    outcome.kind === 'down' &&
    outcome.reason === 'poolLost' &&
    !outcome.isOnlyCopy &&
    guest.replicas.length > 0
  );
}

/** The disks that are lost with the node, if the guest's others are safe on shared storage. Otherwise empty. */
function lostPartOf({ guest, outcome }: AffectedGuest): readonly UnsharedDisk[] {
  const { unsharedDisks = [], storages, replicas } = guest;
  if (outcome.kind !== 'down' || !outcome.isOnlyCopy || replicas.length > 0) return [];
  const isLocal = (id?: string) => unsharedDisks.some(({ storage }) => storage === id);
  const isSharedLost = outcome.reason === 'storage' && !isLocal(outcome.storage);
  return isSharedLost || storages.every(isLocal) ? [] : unsharedDisks;
}

/** Returns a grouping key that is equal for guests whose outcomes can share one statement. Downtimes are ignored. */
export function outcomeKeyOf(affected: AffectedGuest, isBrief: boolean): string {
  const { guest, outcome } = affected;
  if (outcome.kind === 'paused') return outcome.kind;
  if (outcome.kind === 'back') {
    const { node, isStale = false, lossS, badTargets = [] } = outcome;
    const details = isBrief ? '' : `${node} ${badTargets} ${isStale && lossS}`;
    return `back ${node === guest.node} ${isStale && typeof lossS} ${badTargets.length > 0} ${details}`;
  }
  const { node, storage, bridge, tie } = outcome;
  const cause =
    outcome.kind === 'down'
      ? `${outcome.reason} ${outcome.isOnlyCopy ?? false} ${isSavedByReplica(affected)} ${lostPartOf(affected).length > 0}`
      : `${outcome.doubt} ${typeof outcome.downtimeS}`;
  return `${outcome.kind} ${cause} ${isBrief ? '' : [node, storage, bridge, tie?.key, tie?.value]}`;
}

type Group = [AffectedGuest, ...AffectedGuest[]];

function timeOf(text: ClusterTexts, group: Group): string {
  return timeRangeText(
    text,
    group.flatMap(({ outcome }) => ('downtimeS' in outcome ? (outcome.downtimeS ?? []) : [])),
  );
}

function backText(text: ClusterTexts, group: Group, isBrief: boolean): string {
  const outcomes = group.flatMap(({ outcome }) => (outcome.kind === 'back' ? [outcome] : []));
  const [{ node = '', isStale = false, lossS = undefined, badTargets = [] } = {}] = outcomes;
  const moved = isBrief ? 'effect.moved' : 'effect.back';
  let effect = text(node === group[0].guest.node ? 'effect.stayed' : moved, {
    node,
    time: timeOf(text, group),
  });
  if (isStale) {
    const ages = outcomes.map((each) => each.lossS ?? 0);
    effect =
      lossS === undefined
        ? text('effect.staleUnknown', { effect })
        : text('effect.stale', { effect, age: timeRangeText(text, ages) });
  }
  if (badTargets.length === 0) return effect;
  return text(isBrief ? 'effect.badTarget' : 'effect.badTargets', {
    effect,
    names: nameList(text, badTargets, 3),
  });
}

/** Appends the storage, bridge or local resource that the guests lack, and the target node, to a sentence. */
function withCause(text: ClusterTexts, sentence: string, group: Group, isBrief: boolean): string {
  const outcomes = group.flatMap(({ outcome }) =>
    outcome.kind === 'down' || outcome.kind === 'unknown' ? [outcome] : [],
  );
  const causes = outcomes.flatMap(({ storage, bridge, tie }) => [
    ...(storage ? [text('effect.storageName', { name: storage })] : []),
    ...(bridge ? [text('effect.bridgeName', { name: bridge })] : []),
    ...(tie && tie.kind !== 'other' && !isBrief ? [`${tie.key}: ${tie.value}`] : []),
  ]);
  const effect = causes.length > 0 ? `${sentence} (${nameList(text, [...new Set(causes)], 4)})` : sentence;
  // Guests share a detailed statement only if they have the same target.
  const node = isBrief ? undefined : outcomes[0]?.node;
  return node ? text('effect.target', { effect, node }) : effect;
}

function groupText(text: ClusterTexts, group: Group, isBrief: boolean): string {
  const { outcome } = group[0];
  if (outcome.kind === 'paused') return text('effect.paused', { time: timeOf(text, group) });
  if (outcome.kind === 'back') return backText(text, group, isBrief);
  if (outcome.kind === 'down') {
    const effect = withCause(text, text(`down.${outcome.reason}`), group, isBrief);
    if (lostPartOf(group[0]).length > 0) return text('effect.onlyLocalCopy', { effect });
    if (outcome.isOnlyCopy) return text('effect.onlyCopy', { effect });
    return isSavedByReplica(group[0]) ? text('effect.replica', { effect }) : effect;
  }
  const doubt = withCause(text, text(`doubt.${outcome.doubt}`), group, isBrief);
  return outcome.downtimeS === undefined ? doubt : text('doubt.atBest', { doubt, time: timeOf(text, group) });
}

function groupsOf(
  affectedGuests: readonly AffectedGuest[],
  keyOf: (affected: AffectedGuest) => string,
): Group[] {
  const groups = new Map<string, Group>();
  for (const affected of affectedGuests) {
    const key = keyOf(affected);
    const group = groups.get(key);
    if (group) group.push(affected);
    else groups.set(key, [affected]);
  }
  const rank = ([{ outcome }]: Group) => WORST_FIRST.indexOf(outcome.kind);
  return [...groups.values()].sort((a, b) => rank(a) - rank(b));
}

function namesOf(text: ClusterTexts, group: readonly AffectedGuest[]): string {
  const guests = new Set(group.map(({ guest }) => guest));
  return nameList(text, [...guests].map(guestLabel), GUEST_NAMES_MAX);
}

/** Lists the guests by node, such as `Only on the affected node: erp (100) on atlas; mail (102) on boreas`. */
function ownGuestsText(text: ClusterTexts, group: Group): string {
  const affectedGuests = [...new Map(group.map((affected) => [affected.guest, affected])).values()];
  const byNode = groupsOf(affectedGuests, ({ guest }) => guest.node);
  const listOf = (groups: readonly (readonly AffectedGuest[])[]) =>
    groups
      .map((each) => text('guests.on', { names: namesOf(text, each), node: each[0]?.guest.node ?? '' }))
      .join('; ');
  if (affectedGuests.length <= GUEST_NAMES_MAX) return text('guests.own', { names: listOf(byNode) });
  return text('guests.ownMany', {
    count: Math.max(...byNode.map(({ length }) => length)),
    names: listOf(byNode.slice(0, EXAMPLES).map((each) => each.slice(0, 1))),
  });
}

/** Builds one statement for each group of guests with the same outcome. */
export function guestStatements(text: ClusterTexts, affectedGuests: readonly AffectedGuest[]): Statement[] {
  const detailed = groupsOf(affectedGuests, (affected) => outcomeKeyOf(affected, false));
  const isBrief = detailed.length > DETAILED_MAX;
  return (isBrief ? groupsOf(affectedGuests, (affected) => outcomeKeyOf(affected, true)) : detailed).map(
    (group) => ({
      tone: TONES[group[0].outcome.kind],
      text: groupText(text, group, isBrief),
      guests: namesOf(text, group),
    }),
  );
}

/** Builds the statements for merged rows, in which any one of several nodes fails. */
export function mergedGuestStatements(
  text: ClusterTexts,
  affectedGuests: readonly AffectedGuest[],
): Statement[] {
  return groupsOf(affectedGuests, (affected) => `${affected.isOwn} ${outcomeKeyOf(affected, true)}`).map(
    (group) => ({
      tone: TONES[group[0].outcome.kind],
      text: groupText(text, group, true),
      guests: group[0].isOwn
        ? ownGuestsText(text, group)
        : text('guests.others', { names: namesOf(text, group) }),
    }),
  );
}

/** Describes the longest downtime among the guests. */
export function downtimeText(
  text: ClusterTexts,
  affectedGuests: readonly AffectedGuest[],
  isUncertain: boolean,
): string {
  const longest = (kind: 'back' | 'paused') =>
    affectedGuests.reduce(
      (most, { outcome }) => (outcome.kind === kind ? Math.max(most, outcome.downtimeS) : most),
      -1,
    );
  if (affectedGuests.some(({ outcome }) => outcome.kind === 'down')) return text('untilRepair');
  if (isUncertain) return text('cannotTell');
  if (longest('back') >= 0) return timeText(text, Math.max(longest('back'), longest('paused')));
  return longest('paused') >= 0
    ? text('pauseOnly', { time: timeText(text, longest('paused')) })
    : text('none');
}

/** Describes the worst data loss among the guests; undefined if none is known to lose data. */
export function guestLossText(
  text: ClusterTexts,
  affectedGuests: readonly AffectedGuest[],
): string | undefined {
  const loss = copyLossText(text, affectedGuests);
  // The cache survives only while the guest's node keeps running.
  const losesCache = affectedGuests.some(
    ({ guest, outcome }) =>
      guest.unflushedDisks &&
      (outcome.kind === 'back' ||
        (outcome.kind === 'down' &&
          !outcome.isOnlyCopy &&
          (outcome.node !== undefined || !IN_PLACE.includes(outcome.reason)))),
  );
  if (!losesCache) return loss;
  return loss ? text('loss.alsoUnflushed', { loss }) : text('loss.unflushed');
}

/** The loss that comes from the age of the newest copy. */
function copyLossText(text: ClusterTexts, affectedGuests: readonly AffectedGuest[]): string | undefined {
  const onlyCopies = affectedGuests.filter(({ outcome }) => outcome.kind === 'down' && outcome.isOnlyCopy);
  if (onlyCopies.length === 0) return replicaLossText(text, affectedGuests);
  const isSaved = onlyCopies.every(({ guest }) => guest.backups?.length);
  const loss = text(isSaved ? 'loss.sinceBackup' : 'loss.onlyCopy');
  if (onlyCopies.some((affected) => lostPartOf(affected).length === 0)) return loss;
  const labels = onlyCopies.flatMap((affected) =>
    lostPartOf(affected).map((disk) => diskLabel(text, affected.guest, disk)),
  );
  const disks = nameList(text, [...new Set(labels)], EXAMPLES);
  const other = affectedGuests.some(isSavedByReplica)
    ? text('sinceLastSync')
    : replicaLossText(text, affectedGuests);
  return other
    ? text('loss.someDisksAndOther', { disks, loss, other })
    : text('loss.someDisks', { disks, loss });
}

function replicaLossText(text: ClusterTexts, affectedGuests: readonly AffectedGuest[]): string | undefined {
  // A guest that starts from its replica loses data even if nobody can reach it.
  const isFromReplica = ({ guest, outcome }: AffectedGuest) =>
    outcome.kind === 'down' &&
    outcome.reason === 'unreachable' &&
    guest.replicas.some(({ node }) => node === outcome.node);
  if (affectedGuests.some(isFromReplica)) return text('sinceLastSync');
  const worst = affectedGuests.reduce(
    (most, { outcome }) => (outcome.kind === 'back' ? Math.max(most, outcome.lossS ?? Infinity) : most),
    0,
  );
  if (worst === 0) return undefined;
  return Number.isFinite(worst) ? text('upTo', { time: timeText(text, worst) }) : text('sinceLastSync');
}
