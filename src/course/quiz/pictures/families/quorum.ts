/**
 * Generates quiz questions that ask which nodes keep quorum when nodes fail or the network splits. `facts` are the
 * parameters of one question, `ask` words it, and `twin` builds a follow-up in which one change alters the answer. For
 * the build, `draw` samples random questions, and those of equal `shape` are duplicates.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-quorum.de.json' with { type: 'json' };
import en from '#content/i18n/picture-quorum.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { textsFor } from '#i18n/texts.ts';
import {
  contenders,
  hasDeviceVote,
  hasQuorum,
  type Network,
  nodeIds,
  nodeName,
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
export const quorumTexts = (lang: Lang) => textsFor(lang, { de, en });

const nodeList = z.array(z.int()).check(z.maxLength(3));
const fields = z.strictObject({
  /** The IDs of the nodes on the picture's upper and lower switch. */
  upper: nodeList,
  lower: nodeList,
  off: nodeList,
  /** The nodes whose cables are cut. */
  cut: nodeList,
  /** Whether the cable between the switches is cut. */
  split: z.boolean(),
  /** Which switches can reach the QDevice. `none`: the cluster has no QDevice. `off`: it has failed. */
  qdevice: z.enum(['none', 'both', 'upper', 'lower', 'off']),
});
export type Quorum = z.infer<typeof fields>;

/** Validates a question. Proxmox VE supports a QDevice only for an even number of nodes. */
function canAsk({ upper, lower, off, cut, qdevice }: Quorum): boolean {
  const all = [...upper, ...lower];
  const faulty = [...off, ...cut];
  const hasRows = upper.length > 0 && lower.length > 0 && all.length <= 5;
  const hasAll = nodeIds(all.length).every((id) => all.includes(id));
  const hasFaults =
    faulty.length < all.length && faulty.every((id, at) => all.includes(id) && faulty.indexOf(id) === at);
  return hasRows && hasAll && hasFaults && (qdevice === 'none' || all.length % 2 === 0);
}

export function networkOf({ upper, lower, off, cut, split, qdevice }: Quorum): Network {
  const side = (row: readonly number[]): number[] =>
    (split ? row : [...upper, ...lower]).filter((id) => !off.includes(id) && !cut.includes(id));
  const [top, bottom] = [side(upper), side(lower)];
  const clients = { none: undefined, off: [], upper: top, lower: bottom, both: [...top, ...bottom] };
  return {
    nodes: upper.length + lower.length,
    groups: [top, ...(split ? [bottom] : []), ...cut.map((id) => [id])],
    deviceClients: clients[qdevice],
  };
}

function quorateNodes(facts: Quorum): number[] {
  const network = networkOf(facts);
  return nodeIds(network.nodes).filter((id) => hasQuorum(network, id));
}

/** The key of an extra sentence for the explanation. The last three are for 0, 1 or 2 halves that reach the QDevice. */
function noteOf({ off, qdevice }: Quorum, network: Network): Key | undefined {
  const hasHalf = network.groups.some((group) => group.length * 2 === network.nodes);
  if (qdevice === 'off') return 'note.deviceOff';
  if (qdevice === 'none' || !hasHalf) return off.length > 0 ? 'note.off' : undefined;
  return (['note.unreached', 'note.decides', 'note.tie'] as const)[contenders(network).length];
}

function ask(facts: Quorum, lang: Lang): AskedCase {
  const text = quorumTexts(lang);
  const { upper, lower, off, cut, split, qdevice } = facts;
  const network = networkOf(facts);
  const acting = quorateNodes(facts);
  const names = (ids: readonly number[]): string => formatList(ids.map(nodeName), lang);
  const why = (id: number): string => {
    const group = network.groups.find((one) => one.includes(id))?.filter((one) => one !== id);
    if (!group) return text('why.off', { node: nodeName(id) });
    const voters = formatList(
      [text('own'), ...group.map(nodeName), ...(hasDeviceVote(network, id) ? ['QDevice'] : [])],
      lang,
    );
    const sum = text(`why.${acting.includes(id)}`, { ...tallyOf(network, id), node: nodeName(id), voters });
    const isMinority = network.deviceClients?.includes(id) && !contenders(network).flat().includes(id);
    return isMinority ? `${sum} ${text('why.minority')}` : sum;
  };
  const [best] = nodeIds(network.nodes)
    .map((id) => tallyOf(network, id))
    .toSorted((a, b) => b.votes - a.votes);
  const note = noteOf(facts, network);
  const count = text(`cause.${acting.length > 0}`, { ...best, nodes: names(acting) });
  const cuts = cut.length + Number(split);
  const description = [
    text('is.rows', { upper: names(upper), lower: names(lower) }),
    split && text('is.split'),
    cut.length > 0 && text.plural('is.cut', cut.length, { nodes: names(cut) }),
    off.length > 0 && text.plural('is.off', off.length, { nodes: names(off) }),
    text(`is.qdevice.${qdevice}`),
  ];
  const isTie = note === 'note.tie';
  const question = [cuts > 0 && text.plural('cuts', cuts), isTie && text('lowest'), text('question')];
  const placeOf = (id: number) =>
    off.includes(id) ? 'off' : cut.includes(id) ? 'cut' : upper.includes(id) ? 'upper' : 'lower';
  return {
    question: question.filter(Boolean).join(' '),
    description: description.filter(Boolean).join(' '),
    action: cuts > 0 ? text.plural('action', cuts) : text('action.count'),
    isMultiple: true,
    options: [
      ...[...upper, ...lower].map((id) => ({
        id: nodeName(id),
        text: text(`option.${placeOf(id)}`, { node: nodeName(id) }),
        right: acting.includes(id),
        why: why(id),
      })),
      { id: NONE, text: text('none'), right: acting.length === 0, why: count },
    ],
    result: acting[0] ? text.plural('result', acting.length, { nodes: names(acting) }) : text('result.none'),
    cause: note ? `${text(note)} ${count}` : count,
  };
}

function twin(facts: Quorum, lang: Lang): Twin<Quorum> | undefined {
  const { off, cut, split } = facts;
  const changed = (change: Partial<Quorum>, key: Key, id = 0): Twin<Quorum> => ({
    facts: { ...facts, ...change },
    label: quorumTexts(lang)(key, { node: nodeName(id) }),
  });
  const devices = facts.qdevice === 'none' ? [] : (['both', 'upper', 'lower', 'off'] as const);
  const acting = quorateNodes(facts);
  const twins = [
    ...devices.map((qdevice) => changed({ qdevice }, `twin.qdevice.${qdevice}`)),
    ...off.map((id, at) => changed({ off: off.toSpliced(at, 1) }, 'twin.off.false', id)),
    ...cut.map((id, at) => changed({ cut: cut.toSpliced(at, 1) }, 'twin.uncut', id)),
    ...acting.map((id) => changed({ off: [...off, id] }, 'twin.off.true', id)),
    changed({ split: !split }, `twin.split.${!split}`),
  ].filter(
    (one) => quorum.schema.safeParse(one.facts).success && quorateNodes(one.facts).join() !== acting.join(),
  );
  // A majority that appears or vanishes teaches more than one that gains or loses a node.
  return twins.find((one) => !quorateNodes(one.facts).some((id) => acting.includes(id))) ?? twins[0];
}

export const quorum: Family<Quorum> = { schema: fields.check(z.refine(canAsk)), ask, twin };

/** Level 1 has a split or up to two lost nodes, level 2 both or three of them, and level 3 a QDevice. */
function draw(level: CaseLevel, { int, pick, shuffle }: Random): Quorum | undefined {
  const ids = shuffle(nodeIds(level === 3 ? pick([2, 4, 4]) : int(2, 5)));
  const [row, faulty, offCount] = [int(1, 3), shuffle(ids).slice(0, pick([0, 0, 1, 1, 2, 3])), int(0, 2)];
  const facts: Quorum = {
    upper: ids.slice(0, row).toSorted(),
    lower: ids.slice(row).toSorted(),
    off: faulty.slice(0, offCount).toSorted(),
    cut: faulty.slice(offCount).toSorted(),
    split: int(0, 2) > 0,
    qdevice: level === 3 ? pick(['both', 'both', 'upper', 'lower', 'off']) : 'none',
  };
  const weight = faulty.length + 2 * Number(facts.split);
  // One of four nodes that is merely off, beside a running QDevice, is too easy for level 3.
  const isEasy = weight === 1 && ids.length === 4 && facts.cut.length === 0 && facts.qdevice !== 'off';
  const fits = weight > 0 && (level === 3 ? !isEasy : weight > 2 === (level === 2));
  return fits && quorum.schema.safeParse(facts).success ? facts : undefined;
}

function shape(facts: Quorum): string {
  const { upper, lower, off, cut, split, qdevice } = facts;
  const row = (ids: readonly number[], name?: string): string =>
    `${ids.map((id) => Number(off.includes(id)) + 2 * Number(cut.includes(id))).toSorted()} ${qdevice === name}`;
  const rows = split ? [row(upper, 'upper'), row(lower, 'lower')].toSorted() : row([...upper, ...lower]);
  return [rows, qdevice === 'upper' ? 'lower' : qdevice].join();
}

export const quorumCases: CaseSource<Quorum> = {
  family: quorum,
  draw,
  shape,
  brokenParts: ({ off, cut, split, qdevice }) =>
    off.length + cut.length + Number(split) + Number(qdevice === 'off'),
};
