/** Formats facts about the cluster as sentences. Loaded together with the simulator. */

import type { Fact } from '#course/models/faults/facts.ts';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import type { TextValues } from '#i18n/placeholders.ts';
import type { World } from '#simulator/cluster.ts';
import type { Obstacle } from '#simulator/story/outages.ts';
import { isPlanned } from '#simulator/story/planned-outage.ts';
import type { Tone } from '../../../ui/drawings/StatusIcon.tsx';
import { countdown } from './context.ts';
import { factTexts } from './fact-texts.ts';

export interface FactSentence {
  /** Identifies the sentence. It stays the same while only the numbers in the text change. */
  readonly key: string;
  readonly tone: Tone;
  readonly text: string;
}

const TONES = {
  off: 'unknown',
  starting: 'degraded',
  ending: 'degraded',
  alone: 'unknown',
  noCorosync: 'blocked',
  quorate: 'healthy',
  blocked: 'blocked',
  misses: 'degraded',
  linkDown: 'degraded',
  slow: 'degraded',
  reset: 'fenced',
  resetUnless: 'fenced',
  pool: 'degraded',
  full: 'failed',
  voteCounts: 'healthy',
  voteMissing: 'degraded',
  away: 'failed',
  back: 'healthy',
  obstacle: 'degraded',
  returns: 'degraded',
  stays: 'failed',
  copyLate: 'degraded',
  copyFailed: 'degraded',
  copyRetrying: 'degraded',
  copyBlocked: 'degraded',
  copyFrozen: 'degraded',
  copyDisabled: 'unknown',
  copyLeft: 'degraded',
  copyUnreachable: 'degraded',
  cephBlocked: 'blocked',
  cephPauses: 'degraded',
  cephDegraded: 'degraded',
} as const satisfies Record<Fact['code'], Tone>;

function replicaPlaceholders(fact: Extract<Fact, { copy: unknown }>, lang: Lang): TextValues {
  const { guest, from, to, ageMs } = fact.copy;
  const text = factTexts(lang);
  const replica =
    ageMs === undefined ? text('replica.none') : text('replica.age', { age: spanText(ageMs, lang) });
  return { guest, from, host: to, replica };
}

function valuesOf(fact: Fact, nowMs: number, lang: Lang): TextValues {
  if ('copy' in fact) return replicaPlaceholders(fact, lang);
  if ('outage' in fact) {
    const { sinceMs, untilAtMs = nowMs } = fact.outage;
    const seconds = Math.floor((untilAtMs - sinceMs) / 1000);
    return { guest: fact.guest, span: spanText(seconds * 1000, lang) };
  }
  return {
    ...('host' in fact ? { host: fact.host } : {}),
    ...('guest' in fact ? { guest: fact.guest } : {}),
    ...('count' in fact ? fact.count : {}),
    ...('names' in fact ? { names: formatList(fact.names, lang) } : {}),
    ...('inMs' in fact ? { span: countdown({ lang }, fact.inMs) } : {}),
    ...('network' in fact ? { network: fact.network } : {}),
    ...('byMs' in fact ? { span: spanText(fact.byMs, lang) } : {}),
    ...('pool' in fact ? { pool: fact.pool } : {}),
    ...('state' in fact ? { state: fact.state } : {}),
    ...('copies' in fact ? { copies: fact.copies } : {}),
  };
}

/** A key for a fact that ignores values which change with time. */
function keyOfFact(fact: Fact): string {
  if ('copy' in fact) return `${fact.code} ${fact.copy.guest} ${fact.copy.to}`;
  if ('guest' in fact) return `${fact.code} ${fact.guest}`;
  if (fact.code === 'cephDegraded') return fact.code;
  return 'inMs' in fact ? `${fact.code} ${fact.host}` : JSON.stringify(fact);
}

/** Facts whose sentence can name several hosts. */
const MULTI_HOST_CODES = [
  'off',
  'starting',
  'alone',
  'noCorosync',
  'quorate',
  'blocked',
  'misses',
  'linkDown',
] as const;

function isMultiHostCode(code: Fact['code']): code is (typeof MULTI_HOST_CODES)[number] {
  return MULTI_HOST_CODES.some((shared) => shared === code);
}

/** Without a terminal, as on the landing page, the picture does not show the QDevice's host name. */
const hostName = (world: World, host: string): string =>
  'shell' in world || world.hardware.hosts[host]?.role !== 'witness' ? host : 'QDevice';

/** Groups facts that differ only in their host. */
function groupAcrossHosts(facts: readonly Fact[]): readonly (readonly [Fact, ...Fact[]])[] {
  const groups = new Map<string, [Fact, ...Fact[]]>();
  for (const fact of facts) {
    const key = isMultiHostCode(fact.code) ? JSON.stringify({ ...fact, host: '' }) : keyOfFact(fact);
    const group = groups.get(key);
    if (group) group.push(fact);
    else groups.set(key, [fact]);
  }
  return [...groups.values()];
}

/**
 * Formats the facts in the reader's language, in order. An obstacle (the reason why a guest is still down) is
 * formatted by the caller's `describeObstacle`, so that the timeline's texts load only where needed.
 */
export function describeFacts(
  world: World,
  facts: readonly Fact[],
  lang: Lang,
  describeObstacle: (obstacle: Obstacle) => string = ({ kind }) => kind,
): readonly FactSentence[] {
  const text = factTexts(lang);
  return groupAcrossHosts(facts).map((group) => {
    const [fact] = group;
    const values = valuesOf(fact, world.kernel.nowMs, lang);
    const hosts = group.flatMap((one) => ('host' in one ? [hostName(world, one.host)] : []));
    const sentence = () => {
      if (fact.code === 'obstacle') return describeObstacle(fact.obstacle);
      if (!isMultiHostCode(fact.code)) return text(`fact.${fact.code}`, values);
      const host = formatList(hosts, lang);
      return text.plural(`fact.${fact.code}`, hosts.length, { ...values, host });
    };
    const tone = fact.code === 'away' && isPlanned(world, fact.outage) ? 'degraded' : TONES[fact.code];
    return { key: group.map(keyOfFact).join(), tone, text: sentence() };
  });
}
