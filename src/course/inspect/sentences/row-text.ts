/** A row of the failure report in words. */

import type { Tone } from '../../tone.ts';
import type { Inventory } from '../inventory.ts';
import type { Outcome } from '../report/outcome.ts';
import type { Result, Row } from '../report/simulate.ts';
import { type ClusterTexts, guestLabel, nameList } from './names.ts';

export interface Statement {
  readonly tone: Tone;
  readonly text: string;
  readonly guests?: string;
}

export interface RowText {
  readonly title: string;
  readonly detail: string;
  /** Absent for a single node. */
  readonly quorum?: Statement;
  readonly effects: readonly Statement[];
  readonly downtime: string;
  readonly loss: string;
  /** Whether the workbench can show this failure on known hardware. */
  readonly canOpen: boolean;
}

const DISK_NAMES_MAX = 2;
const GUEST_NAMES_MAX = 40;
const NOT_APPLICABLE = '–';

/** `45 s`, `2 min 21 s`, `24 h`. */
function timeText(seconds: number): string {
  const parts = [
    [Math.floor(seconds / 3600), 'h'],
    [Math.floor(seconds / 60) % 60, 'min'],
    [seconds % 60, 's'],
  ];
  return (
    parts
      .filter(([count]) => count !== 0)
      .flat()
      .join('\u00A0') || '0\u00A0s'
  );
}

function downtimesOf(outcomes: readonly Outcome[]): number[] {
  return outcomes.flatMap((outcome) => ('downtimeS' in outcome ? (outcome.downtimeS ?? []) : []));
}

function statementOf(
  text: ClusterTexts,
  outcome: Outcome,
  times: readonly number[],
  hasMoved: boolean,
): Statement {
  const time = [...new Set([Math.min(...times), Math.max(...times)])].map(timeText).join(' – ');
  if (outcome.kind === 'unaffected') return { tone: 'healthy', text: text('effect.none') };
  if (outcome.kind === 'back')
    return {
      tone: 'degraded',
      text: text(hasMoved ? 'effect.back' : 'effect.stayed', { node: outcome.node, time }),
    };
  if (outcome.kind === 'down') return { tone: 'failed', text: text(`down.${outcome.reason}`) };
  const doubt = text(`doubt.${outcome.doubt}`, { storage: outcome.storage ?? '' });
  return { tone: 'unknown', text: times.length > 0 ? text('doubt.atBest', { doubt, time }) : doubt };
}

/** Guests with the same fate share a statement. */
function guestStatements(text: ClusterTexts, inventory: Inventory, { guests }: Result): Statement[] {
  const outcomes = new Map(guests.map(({ id, outcome }) => [id, outcome]));
  const groups = new Map<string, { first: Outcome; hasMoved: boolean; names: string[]; times: number[] }>();
  for (const guest of inventory.guests) {
    const outcome = outcomes.get(guest.id);
    if (!outcome || outcome.kind === 'unaffected') continue;
    const hasMoved = outcome.kind === 'back' && outcome.node !== guest.node;
    const times = downtimesOf([outcome]);
    const key = statementOf(
      text,
      outcome,
      times.map(() => 0),
      hasMoved,
    ).text;
    const group = groups.get(key) ?? { first: outcome, hasMoved, names: [], times: [] };
    group.names.push(guestLabel(guest));
    group.times.push(...times);
    groups.set(key, group);
  }
  if (groups.size === 0 && guests.length > 0) return [{ tone: 'healthy', text: text('effect.none') }];
  return [...groups.values()].map(({ first, hasMoved, names, times }) => ({
    ...statementOf(text, first, times, hasMoved),
    guests: nameList(text, names, GUEST_NAMES_MAX),
  }));
}

function isLost(state: string): boolean {
  return state !== 'ONLINE' && state !== 'DEGRADED';
}

function effectsOf(text: ClusterTexts, inventory: Inventory, result: Result): Statement[] {
  const { fenced, pools } = result;
  const effects: Statement[] = [
    ...(fenced.length > 0
      ? [{ tone: 'fenced', text: text('effect.fenced', { names: nameList(text, fenced) }) } as const]
      : []),
    ...pools.map(
      ({ name: pool, state }): Statement =>
        isLost(state)
          ? { tone: 'failed', text: text('effect.poolLost', { pool, state }) }
          : { tone: 'degraded', text: text('effect.degraded', { pool, state }) },
    ),
    ...guestStatements(text, inventory, result),
  ];
  return effects.length > 0 ? effects : [{ tone: 'unknown', text: text('effect.noGuests') }];
}

function quorumOf(text: ClusterTexts, { hasQuorum, withoutQuorum }: Result): Statement {
  if (!hasQuorum) return { tone: 'blocked', text: text('quorum.lost') };
  if (withoutQuorum.length === 0) return { tone: 'healthy', text: text('quorum.holds') };
  return { tone: 'degraded', text: text('quorum.partly', { names: nameList(text, withoutQuorum) }) };
}

/** The worst case among the guests. */
function downtimeText(text: ClusterTexts, outcomes: readonly Outcome[]): string {
  if (outcomes.length === 0) return NOT_APPLICABLE;
  if (outcomes.some(({ kind }) => kind === 'down')) return text('untilRepair');
  if (outcomes.some(({ kind }) => kind === 'unknown')) return text('cannotTell');
  const times = downtimesOf(outcomes);
  return times.length === 0 ? text('none') : timeText(Math.max(...times));
}

function lossText(text: ClusterTexts, { pools }: Result, outcomes: readonly Outcome[]): string {
  if (pools.some(({ state }) => isLost(state))) return text('wholePool');
  if (outcomes.length === 0 && pools.length === 0) return NOT_APPLICABLE;
  const losses = outcomes.flatMap((outcome) =>
    outcome.kind === 'back' ? [outcome.lossS ?? Number.POSITIVE_INFINITY] : [],
  );
  const worst = Math.max(0, ...losses);
  if (worst > 0)
    return Number.isFinite(worst) ? text('upTo', { time: timeText(worst) }) : text('sinceLastSync');
  return text(outcomes.some(({ kind }) => kind === 'unknown') ? 'cannotTell' : 'noLoss');
}

function detailOf(text: ClusterTexts, { failure: { network, disks = [] }, result }: Row): string {
  if (result?.wasMaster) return text('failure.master');
  if (disks.length > 1) return text('failure.oneOf', { names: nameList(text, disks, DISK_NAMES_MAX) });
  return network ?? disks[0] ?? '';
}

export function rowText(text: ClusterTexts, inventory: Inventory, row: Row): RowText {
  const {
    failure: { kind, node = '', pools = [] },
    result,
  } = row;
  const assumed = inventory.pools.find(
    (pool) => pool.assumed && pool.node === node && pools.includes(pool.name),
  )?.assumed;
  const detail = detailOf(text, row);
  const head = {
    canOpen: result !== undefined && assumed !== 'mirror',
    title: text(`failure.${kind}`, { node, pools: pools.join(', ') }),
    detail: assumed ? `${detail} (${text('assumedMark')})` : detail,
  };
  if (!result) {
    const unknown = text('cannotTell');
    return {
      ...head,
      quorum: { tone: 'unknown', text: unknown },
      effects: [{ tone: 'unknown', text: text('effect.bonds') }],
      downtime: unknown,
      loss: unknown,
    };
  }
  const quorum = inventory.nodes.length > 1 ? quorumOf(text, result) : undefined;
  if (assumed === 'mirror') {
    const effects = [{ tone: 'unknown', text: text('effect.noLayout') } as const];
    return { ...head, quorum, effects, downtime: text('cannotTell'), loss: text('cannotTell') };
  }
  const outcomes = result.guests.map(({ outcome }) => outcome);
  return {
    ...head,
    quorum,
    effects: effectsOf(text, inventory, result),
    downtime: downtimeText(text, outcomes),
    loss: lossText(text, result, outcomes),
  };
}
