/** What the families `maintenance` and `spare-room` share. Each asks for the one node with a certain verdict. */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-guests.de.json' with { type: 'json' };
import en from '#content/i18n/picture-guests.en.json' with { type: 'json' };
import type { Lang } from '../../../../i18n/language.ts';
import { type Texts, textsFor } from '../../../../i18n/texts.ts';
import { type AskedCase, type Family, NONE, type Random, type Twin } from '../family.ts';
import { type Evacuation, evacuationsOf, type GuestFacts, gibOf, nodesOf } from './guest-cluster.ts';

export const guestTexts = (lang: Lang): Texts<keyof typeof en> => textsFor(lang, { de, en });

const NODE = /^(off |(vm8 |(vm|ct|usb|pci)(16|24|32|40) ){1,3})free(0|8|16|24|32|40|48|56)$/;
const NODE_GIB_MAX = 64;

export interface GuestRules {
  readonly id: 'maintenance' | 'spare-room';
  /** Marks the one node that explains the case. It is the answer, unless quorum is lost. */
  readonly decides: (evacuation: Evacuation) => boolean;
  readonly canAsk: (evacuation: Evacuation) => boolean;
}

const answerIn = (facts: GuestFacts, { decides }: GuestRules): string =>
  evacuationsOf(facts).find((one) => decides(one) && one.verdict !== 'quorum')?.node.name ?? NONE;

export const faultsOf = ({ nodes, qdevice }: GuestFacts): number =>
  [...nodes, qdevice].filter((part) => part?.startsWith('off')).length;

function canAsk(facts: GuestFacts, rules: GuestRules): boolean {
  const [nodes, all] = [nodesOf(facts), evacuationsOf(facts)];
  const canDraw = nodes.every(({ guests, free }) => gibOf(guests) + free <= NODE_GIB_MAX);
  const isUsual = faultsOf(facts) <= 1 && all.length >= 2 && !(facts.qdevice && nodes.length === 3);
  return canDraw && isUsual && all.every(rules.canAsk) && all.filter(rules.decides).length <= 1;
}

function ask(facts: GuestFacts, rules: GuestRules, lang: Lang): AskedCase {
  const [text, all, answer] = [guestTexts(lang), evacuationsOf(facts), answerIn(facts, rules)];
  const { id } = rules;
  const nodes = nodesOf(facts).map(({ name, isOff, guests, free }) => {
    const list = guests.map(({ kind, gib }) => text(`guest.${kind}`, { gib })).join(', ');
    return text(isOff ? 'describe.off' : 'describe.node', { node: name, guests: list, free });
  });
  // Three running nodes need no QDevice, and are asked before the course explains it.
  const qdevice =
    nodes.length === 3 && faultsOf(facts) === 0 ? [] : [text(`describe.qdevice.${facts.qdevice ?? 'none'}`)];
  const notes = [...qdevice, text(`${id}.note`).replace('\n', ' ')];
  const whyOf = ({ verdict, values }: Evacuation): string => text(`why.${verdict}`, values);
  const deciding = all.find(rules.decides);
  const cause = deciding ? whyOf(deciding) : text(`${id}.cause.none`);
  const option = (id: string, text: string, why: string) => ({ id, text, why, right: id === answer });
  const whyNone = answer === NONE ? cause : text(`${id}.none.wrong`, deciding?.values);
  const targets = all.map((one) => option(one.node.name, one.node.name, whyOf(one)));
  return {
    question: text(`${id}.question`),
    description: [...nodes, ...notes].join(' '),
    action: text(`${id}.action`),
    isMultiple: false,
    options: [...targets, option(NONE, text(`${id}.none`), whyNone)],
    result: text(`${id}.result.${answer === NONE ? 'none' : 'node'}`, { node: answer }),
    cause,
  };
}

/** Every single change: of the votes, of a guest's kind, and then of a node's free memory, the smallest first. */
function changesOf(facts: GuestFacts, lang: Lang): readonly Twin<GuestFacts>[] {
  const text = guestTexts(lang);
  const changed = (key: 'on' | 'vm' | 'usb' | 'free', old: RegExp, word: string, step = 0) =>
    nodesOf(facts).map(({ name, free }, at) => {
      const node = facts.nodes[at]?.replace(old, step ? `${word}${free + step}` : word) ?? '';
      const label = text(`twin.${key}`, { node: name, gib: free + step });
      return { facts: { ...facts, nodes: facts.nodes.with(at, node) }, label };
    });
  const qdevice = facts.qdevice === 'on' ? 'off' : 'on';
  return [
    { facts: { ...facts, qdevice }, label: text(`twin.qdevice.${qdevice}`) },
    ...changed('on', /^off/, 'ct16'),
    ...changed('vm', /ct|usb|pci/, 'vm'),
    ...[8, -8, 16, -16, 24, -24].flatMap((step) => changed('free', /free.*/, 'free', step)),
    ...changed('usb', /vm(?!8)/, 'usb'),
  ];
}

export function guestFamily(rules: GuestRules): Family<GuestFacts> {
  const node = z.string().check(z.regex(NODE, { abort: true }));
  const nodes = z.array(node).check(z.maxLength(4, { abort: true }));
  const cluster = z.strictObject({ nodes, qdevice: z.optional(z.enum(['on', 'off'])) });
  const schema = cluster.check(z.refine((facts) => canAsk(facts, rules)));
  const twin = (facts: GuestFacts, lang: Lang): Twin<GuestFacts> | undefined => {
    const answer = answerIn(facts, rules);
    const changes = changesOf(facts, lang);
    return changes.find(
      (one) => answerIn(one.facts, rules) !== answer && schema.safeParse(one.facts).success,
    );
  };
  return { schema, twin, ask: (facts, lang) => ask(facts, rules, lang) };
}

/** A node with up to so many guests, of which the first is of this kind. */
export function drawNode(random: Random, guestsMax: number, kind = 'vm'): string {
  const small = Array.from({ length: random.int(0, guestsMax - 1) }, () => random.pick([8, 8, 16]));
  const first = random.pick(small.length > 1 ? [16, 24] : [16, 16, 24, 32, 40]);
  const room = NODE_GIB_MAX - small.reduce<number>((sum, gib) => sum + gib, first);
  const free = Math.min(room, random.pick([0, 8, 8, 16, 16, 24, 24, 32, 40]));
  return [`${kind}${first}`, ...small.map((gib) => `vm${gib}`), `free${free}`].join(' ');
}

export function guestShape({ nodes, qdevice }: GuestFacts): string {
  const like = nodes.map((node) => node.replace(/^off.*/, 'off').replace('pci', 'usb'));
  return JSON.stringify([like.map((node) => node.split(' ').toSorted()).toSorted(), qdevice]);
}
