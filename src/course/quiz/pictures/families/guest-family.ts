/**
 * Builds the quiz question generators `maintenance` (which node can be rebooted without an outage?) and `spare-room`
 * (which node's guests would not fit on the others?). `facts` are the parameters of one question, `ask` words it, and
 * `twin` builds a follow-up in which one change alters the answer.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-guests.de.json' with { type: 'json' };
import en from '#content/i18n/picture-guests.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { textsFor } from '#i18n/texts.ts';
import { type AskedCase, type Family, NONE, type Random, type Twin } from '../family.ts';
import { type Evacuation, evacuationsOf, type GuestFacts, gibOf, nodesOf, votesOf } from './guest-cluster.ts';

export const guestTexts = (lang: Lang) => textsFor(lang, { de, en });

const NODE = /^(off|(vm8 |(vm|ct|usb|pci)(16|24|32|40) ){1,2}free(0|8|16|24|32|40|48|56))$/;
const NODE_GIB_MAX = 64;

export interface GuestRules {
  readonly id: 'maintenance' | 'spare-room';
  /** Whether this is the node that the question looks for. It is the answer, unless quorum would be lost. */
  readonly decides: (evacuation: Evacuation) => boolean;
  readonly canAsk: (evacuation: Evacuation) => boolean;
}

const answerIn = (facts: GuestFacts, { decides }: GuestRules): string =>
  evacuationsOf(facts).find((one) => decides(one) && one.verdict !== 'quorum')?.node.name ?? NONE;

export const faultsOf = ({ nodes, qdevice }: GuestFacts): number =>
  [...nodes, qdevice].filter((part) => part === 'off').length;

/** Hides the votes for three running nodes, because those questions come before the course explains the QDevice. */
export const showsVotes = (facts: GuestFacts): boolean => facts.nodes.length !== 3 || faultsOf(facts) > 0;

function canAsk(facts: GuestFacts, rules: GuestRules): boolean {
  const [nodes, all] = [nodesOf(facts), evacuationsOf(facts)];
  const canDraw = nodes.every(({ guests, free }) => gibOf(guests) + free <= NODE_GIB_MAX);
  const isUsual = faultsOf(facts) <= 1 && all.length >= 2 && !(facts.qdevice && nodes.length === 3);
  return canDraw && isUsual && all.every(rules.canAsk) && all.filter(rules.decides).length <= 1;
}

/** Names the target of each guest, because the free memory of several nodes does not add up. */
function whyOf(facts: GuestFacts, { id }: GuestRules, evacuation: Evacuation, lang: Lang): string {
  const [text, { node, moves, verdict }, { votes, all }] = [guestTexts(lang), evacuation, votesOf(facts)];
  const places = [...Map.groupBy(moves, ([, to]) => to.name)].map(([name, arrivals]) =>
    text('place', { node: name, gib: arrivals.map(([{ gib }]) => gib).join(' + ') }),
  );
  const gib = node.guests.find((guest) => moves.every(([moved]) => moved !== guest))?.gib ?? 0;
  const reason = verdict === 'room' && moves.length === 0 ? 'large' : verdict;
  const values = { node: node.name, places: formatList(places, lang), gib, votes, all };
  return text(reason === 'fine' ? `${id}.why.fine` : `why.${reason}`, values);
}

function ask(facts: GuestFacts, rules: GuestRules, lang: Lang): AskedCase {
  const [text, all, answer, { id }] = [guestTexts(lang), evacuationsOf(facts), answerIn(facts, rules), rules];
  const nodes = nodesOf(facts).map(({ name, isOff, free }) =>
    text(isOff ? 'describe.off' : 'describe.node', { node: name, free }),
  );
  const qdevice = showsVotes(facts) ? [text(`describe.qdevice.${facts.qdevice ?? 'none'}`)] : [];
  const deciding = all.find(rules.decides);
  const cause = deciding ? whyOf(facts, rules, deciding, lang) : text(`${id}.cause.none`);
  const targets = all.map((one) => {
    const guests = one.node.guests.map(({ kind, gib }) => text(`guest.${kind}`, { gib }));
    const name = text('option', {
      node: one.node.name,
      free: one.node.free,
      guests: formatList(guests, lang),
    });
    return { id: one.node.name, text: name, why: whyOf(facts, rules, one, lang) };
  });
  const whyNone = answer === NONE ? cause : text(`${id}.none.wrong`, { node: answer });
  const options = [...targets, { id: NONE, text: text(`${id}.none`), why: whyNone }];
  return {
    question: text(`${id}.question`),
    description: [...nodes, ...qdevice, text(`${id}.note`).replace('\n', ' ')].join(' '),
    action: text(`${id}.action`),
    isMultiple: false,
    options: options.map((option) => ({ ...option, right: option.id === answer })),
    result: text(`${id}.result.${answer === NONE ? 'none' : 'node'}`, { node: answer }),
    cause,
  };
}

/** Every single change: of the votes, of a guest's kind, and then of a node's free memory, the smallest first. */
function changesOf(facts: GuestFacts, lang: Lang): readonly Twin<GuestFacts>[] {
  const text = guestTexts(lang);
  const changed = (key: 'vm' | 'usb' | 'free', old: RegExp, step = 0) =>
    nodesOf(facts).map(({ name, free }, at) => {
      const node = facts.nodes[at]?.replace(old, step ? `${key}${free + step}` : key) ?? '';
      const label = text(`twin.${key}`, { node: name, gib: free + step });
      return { facts: { ...facts, nodes: facts.nodes.with(at, node) }, label };
    });
  const qdevice = facts.qdevice === 'on' ? 'off' : 'on';
  return [
    { facts: { ...facts, qdevice }, label: text(`twin.qdevice.${qdevice}`) },
    ...changed('vm', /ct|usb|pci/),
    ...[8, -8, 16, -16, 24, -24].flatMap((step) => changed('free', /free.*/, step)),
    ...changed('usb', /vm(?!8)/),
  ];
}

export function guestFamily(rules: GuestRules): Family<GuestFacts> {
  const node = z.string().check(z.regex(NODE, { abort: true }));
  const nodes = z.array(node).check(z.maxLength(4, { abort: true }));
  const cluster = z.strictObject({ nodes, qdevice: z.optional(z.enum(['on', 'off'])) });
  const schema = cluster.check(z.refine((facts) => canAsk(facts, rules)));
  const twin = (facts: GuestFacts, lang: Lang): Twin<GuestFacts> | undefined => {
    const answer = answerIn(facts, rules);
    const decides = (other: GuestFacts): boolean => answerIn(other, rules) !== answer;
    return changesOf(facts, lang).find((one) => decides(one.facts) && schema.safeParse(one.facts).success);
  };
  return { schema, twin, ask: (facts, lang) => ask(facts, rules, lang) };
}

/** A random node with one or two guests, of which the first is of this kind. */
export function drawNode(random: Random, kind = 'vm'): string {
  const [first, second] = [random.pick([16, 16, 24, 32, 40]), random.pick([0, 0, 0, 8, 8, 16])];
  const free = Math.min(NODE_GIB_MAX - first - second, random.pick([0, 8, 8, 16, 16, 24, 24, 32, 40]));
  return `${kind}${first} ${second > 0 ? `vm${second} ` : ''}free${free}`;
}

export function guestShape({ nodes, qdevice }: GuestFacts): string {
  const like = nodes.map((node) => node.replace('pci', 'usb').split(' ').toSorted());
  return JSON.stringify([like.toSorted(), qdevice]);
}
