/**
 * Generates quiz questions that ask on which node the example VM, "the shop", serves customers five minutes after a
 * fault. `facts` are the parameters of one question, `ask` words it, and `twin` builds a follow-up in which one change
 * alters the answer. For the build, `draw` samples random questions, and those of equal `shape` are duplicates.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-failover.de.json' with { type: 'json' };
import en from '#content/i18n/picture-failover.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { textsFor } from '#i18n/texts.ts';
import {
  contenders,
  deciderOf,
  explainedWith,
  fateOf,
  hostOf,
  nodeIds,
  nodeName,
  type Situation,
  tallyOf,
} from '../cluster-fate.ts';
import {
  type AskedCase,
  type CaseLevel,
  type CaseSource,
  type Family,
  NONE,
  type Random,
  type Twin,
} from '../family.ts';

type Key = keyof typeof en;
export const failoverTexts = (lang: Lang) => textsFor(lang, { de, en });

/** `isolate` cuts all cables of a node, `lan` one of its LAN cables, `link` one Corosync link and `links` both. */
const NODE_FAULTS = ['power', 'isolate', 'lan'] as const;
const FAULTS = [...NODE_FAULTS, 'link', 'links', 'qdevice'] as const;
/** `halved` is two direct links of which one is broken already. With `lan`, Corosync has no link of its own. */
const LINKS = ['two', 'one', 'halved', 'lan'] as const;
const nodeId = z.literal([1, 2, 3]);

const fields = z.strictObject({
  shop: nodeId,
  ha: z.boolean(),
  replica: z.boolean(),
  qdevice: z.enum(['on', 'off', 'none']),
  links: z.enum(LINKS),
  bond: z.boolean(),
  fault: z.enum(FAULTS),
  /** The node that the fault hits. */
  at: z.optional(nodeId),
  /** Makes it a cluster of three, in which this node has the second-highest priority. */
  next: z.optional(nodeId),
  /** The one of three nodes that is off already. */
  off: z.optional(nodeId),
});
export type Failover = z.infer<typeof fields>;

function canAsk({ shop, qdevice, links, fault, at, next, off }: Failover): boolean {
  if (NODE_FAULTS.some((one) => one === fault) === (at === undefined)) return false;
  if (next)
    return (
      at !== undefined && qdevice === 'none' && links === 'lan' && next !== shop && off !== shop && off !== at
    );
  const hasPart = { link: links !== 'lan', links: links === 'two', qdevice: qdevice === 'on' };
  return (
    shop < 3 && at !== 3 && !off && Object.entries(hasPart).every(([part, has]) => has || part !== fault)
  );
}

/** The shop's own node always has the id `home`, so that `selectCases` can limit how often "it stays" is right. */
export const optionId = ({ shop }: Failover, node?: number): string =>
  node === shop ? 'home' : node ? nodeName(node) : NONE;

export const priorityOf = ({ shop, next }: Failover, node: number): number =>
  node === shop ? 30 : node === next ? 20 : 10;

export function situationOf(facts: Failover): Situation {
  const { links, fault, at } = facts;
  const nodes = facts.next ? 3 : 2;
  const running = nodeIds(nodes).filter(
    (id) => id !== facts.off && (id !== at || fault === 'isolate' || fault === 'lan'),
  );
  const onLan = running.filter((id) => id !== at || (fault === 'lan' && facts.bond));
  const isSplit = fault === 'isolate' || fault === 'links' || (fault === 'link' && links !== 'two');
  const alone = running.filter((id) => (links === 'lan' ? !onLan.includes(id) : isSplit));
  const groups = [running.filter((id) => !alone.includes(id)), ...alone.map((id) => [id])];
  const deviceClients = { on: fault === 'qdevice' ? [] : onLan, off: [], none: undefined }[facts.qdevice];
  return { ...facts, nodes, groups, onLan, deviceClients };
}

/** The key of an extra sentence for the explanation, if the outcome needs one. */
function noteOf(facts: Failover, situation: Situation): Key | undefined {
  const fate = fateOf(situation, deciderOf(situation));
  if (contenders(situation).length > 1) return 'note.tie';
  if (facts.fault === 'link' && facts.links === 'two') return 'note.link';
  if (facts.fault === 'lan' && facts.bond) return 'note.bond';
  if (facts.qdevice === 'off' && (fate === 'noQuorum' || fate === 'reset')) return 'note.qdevice';
  if (fate === 'unreachable' && facts.ha) return 'note.lan';
  return fate === 'takesOver' && facts.next ? 'note.rule' : undefined;
}

function ask(facts: Failover, lang: Lang): AskedCase {
  const text = failoverTexts(lang);
  const situation = situationOf(facts);
  const { shop, fault, links, at = shop, next, off } = facts;
  const host = hostOf(situation);
  const names = { shop: nodeName(shop), at: nodeName(at), host: nodeName(host ?? shop) };
  const why = (node: number): string =>
    text(`why.${fateOf(situation, node)}`, { ...names, ...tallyOf(situation, node), node: nodeName(node) });
  const note = noteOf(facts, situation);
  const reason = why(deciderOf(situation));
  const ids = nodeIds(situation.nodes);
  const others = formatList(ids.filter((id) => id !== shop).map(nodeName), lang);
  const description = [
    text(`is.ha.${facts.ha}`, { ...names, nodes: ids.length }),
    text(`is.replica.${facts.replica}`, { others }),
    off && text('is.off', { node: nodeName(off) }),
    text(`is.qdevice.${facts.qdevice}`),
    fault !== 'power' && text(`is.links.${links}`),
    fault === 'lan' && text(`is.bond.${facts.bond}`),
  ];
  const nameOf = (id: number): string =>
    next && facts.ha
      ? text('is.priority', { node: nodeName(id), priority: priorityOf(facts, id) })
      : nodeName(id);
  const event: Key = fault === 'link' ? `fault.link.${links === 'lan' ? 'one' : links}` : `fault.${fault}`;
  return {
    question: `${text(event, names)} ${text('question')}`,
    description: description.filter(Boolean).join(' '),
    action: text(`action.${fault}`),
    isMultiple: false,
    options: [
      ...ids.map((id) => ({ id: optionId(facts, id), text: nameOf(id), right: id === host, why: why(id) })),
      { id: NONE, text: text('none'), right: !host, why: reason },
    ],
    result: text(host ? (host === shop ? 'result.stays' : 'result.moves') : 'result.closed', names),
    cause: note ? `${text(note)} ${reason}` : reason,
    explainedWith: explainedWith(situation),
  };
}

function twin(facts: Failover, lang: Lang): Twin<Failover> | undefined {
  const { off, ...repaired } = facts;
  const ids = [1, 2, 3] as const;
  const changes: readonly (readonly [Key, Failover, number?])[] = [
    ['twin.qdevice.on', { ...facts, qdevice: 'on' }],
    ['twin.repaired', repaired, off ?? 0],
    ['twin.replica.true', { ...facts, replica: true }],
    ['twin.ha.true', { ...facts, ha: true }],
    ...LINKS.map((links) => [`twin.links.${links}`, { ...facts, links }] as const),
    [`twin.bond.${!facts.bond}`, { ...facts, bond: !facts.bond }],
    ...(facts.next ? ids : []).map((next) => ['twin.next', { ...facts, next }, next] as const),
    ['twin.qdevice.off', { ...facts, qdevice: 'off' }],
    ['twin.ha.false', { ...facts, ha: false }],
    ...ids.map((at) => ['twin.at', { ...facts, at }, at] as const),
  ];
  const host = hostOf(situationOf(facts));
  const found = changes.find(([, other]) => canAsk(other) && hostOf(situationOf(other)) !== host);
  return (
    found && { facts: found[1], label: failoverTexts(lang)(found[0], { node: nodeName(found[2] ?? 0) }) }
  );
}

export const failover: Family<Failover> = { schema: fields.check(z.refine(canAsk)), ask, twin };

/** The difficulty grows with the missing safeguards (`gaps`). A LAN fault means at least 2, and a third node 3. */
function levelOf(facts: Failover): CaseLevel {
  const { ha, replica, qdevice, links, fault } = facts;
  const situation = situationOf(facts);
  const gaps = [!ha, !replica, qdevice !== 'on', links === 'halved' || links === 'lan'].filter(
    Boolean,
  ).length;
  const steps = gaps + Number(fault === 'lan' || fateOf(situation, facts.shop) === 'keepsBlocked');
  if (facts.next || steps > 2) return 3;
  return steps === 2 || fault === 'lan' || links === 'halved' || links === 'lan' ? 2 : 1;
}

function draw(level: CaseLevel, { pick, int }: Random): Failover | undefined {
  const isTrio = level === 3 && int(0, 3) > 0;
  const node = (): Failover['shop'] => (isTrio ? pick([1, 2, 3]) : pick([1, 2]));
  const fault = pick(FAULTS);
  const facts: Failover = {
    shop: node(),
    ha: int(0, 3) > 0,
    replica: int(0, 3) > 0,
    qdevice: isTrio ? 'none' : pick(['on', 'on', 'off', 'none']),
    links: isTrio ? 'lan' : pick(LINKS),
    bond: pick([true, false]),
    fault,
    ...(NODE_FAULTS.some((one) => one === fault) && { at: node() }),
    ...(isTrio && { next: node() }),
    ...(isTrio && int(0, 2) === 0 && { off: node() }),
  };
  return canAsk(facts) && levelOf(facts) === level ? facts : undefined;
}

function shape(facts: Failover): string {
  const { shop, ha, replica, qdevice, links, fault, at, next, off } = facts;
  const role = (node?: number): string =>
    node === shop ? 'shop' : node && ha && node === next ? 'next' : `${!node}`;
  const isTie = contenders(situationOf(facts)).length > 1;
  const design = [ha, replica, qdevice, links, !next, fault === 'lan' && facts.bond];
  return [design, fault, role(at), role(off), isTie && shop].join();
}

export const failoverCases: CaseSource<Failover> = {
  family: failover,
  draw,
  shape,
  brokenParts: ({ qdevice, links, off }) =>
    [qdevice === 'off', links === 'halved', off].filter(Boolean).length,
};
