/** Chooses the status sentence below the cluster picture: the most important current fact. */

import type { Fact } from '#course/models/faults/facts.ts';
import { guestLabel, type Outage } from '#simulator/story/outages.ts';
import { isPlanned } from '#simulator/story/planned-outage.ts';
import type { Item, Summary } from '../view.ts';
import { type Context, countdown } from './context.ts';
import { mainOutage } from './counters.ts';
import { describeFacts } from './fact-sentences.ts';
import type { GuestContext } from './guests.ts';

type Sentence = Pick<Summary, 'key' | 'text'>;

/** The codes of urgent facts. This list and the next two are each ordered by importance, highest first. */
const URGENT: readonly Fact['code'][] = ['misses', 'reset', 'resetUnless', 'cephBlocked', 'cephPauses'];
const PROBLEMS: readonly Fact['code'][] = [
  'blocked',
  'full',
  'pool',
  'ending',
  'starting',
  'noCorosync',
  'linkDown',
  'slow',
];
const MINOR: readonly Fact['code'][] = [
  'cephDegraded',
  'copyBlocked',
  'copyFailed',
  'copyRetrying',
  'copyLate',
  'copyFrozen',
  'copyLeft',
];

function topFactSentence(
  { world, lang }: Context,
  facts: readonly Fact[],
  codes: readonly Fact['code'][],
): Sentence | undefined {
  const code = codes.find((candidate) => facts.some((fact) => fact.code === candidate));
  const [first] = describeFacts(
    world,
    facts.filter((fact) => fact.code === code),
    lang,
  );
  return first && { key: first.key, text: first.text };
}

function outageSentence(context: Context, outage: Outage | undefined): Sentence | undefined {
  if (!outage?.obstacle) return undefined;
  const { world, text } = context;
  const { obstacle, vmid } = outage;
  const values = { guest: guestLabel(world, vmid), node: 'node' in obstacle ? obstacle.node : '' };
  if (obstacle.kind === 'unnoticed' && isPlanned(world, outage))
    return { key: `planned ${vmid}`, text: text('wait.planned', values) };
  if ('hasExpired' in obstacle) return { key: `expired ${vmid}`, text: text('wait.expired') };
  const leftMs = 'untilAtMs' in obstacle ? obstacle.untilAtMs - world.kernel.nowMs : 0;
  const left = leftMs > 0 ? text('wait.left', { span: countdown(context, leftMs) }) : '';
  // A new HA master also has to wait for a node that is down.
  const next = world.os[values.node]?.boot === 'up' ? '' : text('wait.next', values);
  return { key: `${obstacle.kind} ${vmid}`, text: text(`wait.${obstacle.kind}`, { ...values, left, next }) };
}

/** The sentence for a guest that has come back on another node while its previous node is still off. */
function failoverSentence({ world, text, outages }: GuestContext): Sentence | undefined {
  const outage = mainOutage(outages);
  if (!outage || outage.obstacle) return undefined;
  const [before, now] = world.guests.answering[outage.vmid]?.slice(-2) ?? [];
  if (!before || !now || world.hardware.hosts[before.host]?.power === 'on') return undefined;
  const values = { guest: guestLabel(world, outage.vmid), node: now.host, from: before.host };
  return { key: `moved ${outage.vmid}`, text: text(outage.lost ? 'say.movedWithLoss' : 'say.moved', values) };
}

function migrationSentence({ world, text }: Context): Sentence | undefined {
  const migration = Object.values(world.migrations)
    .flatMap((byGuest) => Object.values(byGuest))
    .find(({ result, host }) => result === undefined && world.os[host]?.boot === 'up');
  if (!migration) return undefined;
  const { vmid, host: from, target: node } = migration;
  return {
    key: `migrating ${vmid}`,
    text: text('say.migrating', { guest: guestLabel(world, vmid), from, node }),
  };
}

function bootFailure({ world, text }: Context): Sentence | undefined {
  const host = Object.values(world.hardware.hosts).find(
    ({ name, power }) => power === 'on' && world.os[name]?.bootProblem,
  );
  return host && { key: `boot ${host.name}`, text: text('say.bootFailed', { node: host.name }) };
}

function powerOffSentence(context: Context, facts: readonly Fact[]): Sentence | undefined {
  const off = topFactSentence(context, facts, ['off']);
  const quorate = topFactSentence(context, facts, ['quorate']);
  return off && quorate ? { key: off.key + quorate.key, text: `${off.text} ${quorate.text}` } : off;
}

function healthySentence(context: Context, facts: readonly Fact[]): Sentence {
  const counts = facts.flatMap((fact) => (fact.code === 'quorate' ? [fact.count] : []));
  const [count] = counts;
  if (!count || counts.some(({ total, expected }) => total !== expected || total < counts.length))
    return topFactSentence(context, facts, ['quorate']) ?? { key: '', text: '' };
  const text = context.text('say.healthy', { ...count });
  return { key: text, text };
}

/**
 * Picks the status sentence by priority. If a fault has had no consequences yet, the sentence names the first failed
 * or degraded item of `parts`.
 */
export function statusSentence(
  context: GuestContext,
  facts: readonly Fact[],
  parts: readonly Item[],
): Sentence {
  const ongoingOutages = context.outages.filter(({ obstacle }) => obstacle !== undefined);
  const isStopped = ({ obstacle }: Outage) =>
    obstacle?.kind === 'not-started' || obstacle?.kind === 'stopped-on-request';
  const broken = parts.find(({ tone }) => tone === 'failed' || tone === 'degraded');
  return (
    topFactSentence(context, facts, URGENT) ??
    migrationSentence(context) ??
    outageSentence(context, mainOutage(ongoingOutages.filter((outage) => !isStopped(outage)))) ??
    bootFailure(context) ??
    topFactSentence(context, facts, PROBLEMS) ??
    failoverSentence(context) ??
    powerOffSentence(context, facts) ??
    topFactSentence(context, facts, MINOR) ??
    (broken && { key: broken.key + broken.status, text: `${broken.name}: ${broken.status}.` }) ??
    topFactSentence(context, facts, ['copyUnreachable', 'copyDisabled']) ??
    outageSentence(context, mainOutage(ongoingOutages)) ??
    topFactSentence(context, facts, ['alone']) ??
    healthySentence(context, facts)
  );
}
