/**
 * Generates quiz questions that ask which node's failure would stop writes to a Ceph pool. Writes need `min_size`
 * copies and a majority of the monitors. `facts` are the parameters of one question, and `ask` words it.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-ceph.de.json' with { type: 'json' };
import en from '#content/i18n/picture-ceph.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { textsFor } from '#i18n/texts.ts';
import { majorityOf } from '#simulator/quorum/votequorum.ts';
import { type AskedCase, type CaseSource, type Family, NONE, type Twin } from '../family.ts';

export const cephTexts = (lang: Lang) => textsFor(lang, { de, en });

export interface CephFacts {
  /** Such as `on mon osd`, `off osd` or `on failed`, whose OSD has failed. If none has `mon`, all run a monitor. */
  readonly nodes: readonly string[];
  readonly size: number;
  readonly minSize: number;
  /** Ceph has rebuilt no lost copy. Otherwise it has healed as far as it can. */
  readonly noout?: true | undefined;
}

export interface CephNode {
  readonly name: string;
  readonly isOff: boolean;
  readonly hasMonitor: boolean;
  readonly disk: 'osd' | 'failed' | 'none';
}

/** `plain` wording says nodes, disks and copies, for learners who do not know monitors, OSDs and `min_size` yet. */
export const wordingOf = ({ nodes }: CephFacts): 'plain' | 'full' =>
  nodes.some((node) => node.includes('mon')) ? 'full' : 'plain';

export const cephNodesOf = (facts: CephFacts): readonly CephNode[] =>
  facts.nodes.map((node, at) => ({
    name: `PMX${at + 1}`,
    isOff: node.startsWith('off'),
    hasMonitor: node.includes('mon') || wordingOf(facts) === 'plain',
    disk: node.endsWith('osd') ? 'osd' : node.endsWith('failed') ? 'failed' : 'none',
  }));

/** The state right after `node` fails, or the current state without that argument. `copies` is the worst case. */
function stateWithout(facts: CephFacts, node?: CephNode) {
  const { size, minSize, noout } = facts;
  const nodes = cephNodesOf(facts);
  const running = nodes.filter(({ isOff, name }) => !isOff && name !== node?.name);
  const disks = nodes.filter(({ disk }) => disk !== 'none').length;
  const osds = running.filter(({ disk }) => disk === 'osd').length;
  const copies = noout ? size - (disks - osds) : Math.min(size - Number(node?.disk === 'osd'), osds);
  const [monitors = 0, all = 0] = [running, nodes].map((some) => some.filter((one) => one.hasMonitor).length);
  const [hasCopies, hasMajority] = [copies >= minSize, monitors >= majorityOf(all)];
  const isQuorate = running.length >= majorityOf(nodes.length);
  const values = { node: node?.name ?? '', copies, minSize, monitors, all, disks, osds };
  return { hasCopies, hasMajority, stops: !hasCopies || !hasMajority, isQuorate, disks, osds, values };
}

export type CephFailure = ReturnType<typeof stateWithout> & { readonly node: CephNode };

export const failuresOf = (facts: CephFacts): readonly CephFailure[] =>
  cephNodesOf(facts).flatMap((node) => (node.isOff ? [] : { node, ...stateWithout(facts, node) }));

/**
 * Rejects cases whose answer the picture does not determine. Without Corosync's quorum, HA may reset the nodes. A
 * single OSD cannot get a failed one marked down for 15 minutes. Without monitors, clients keep writing until an OSD
 * fails.
 */
function canAsk(facts: CephFacts): boolean {
  const { size, minSize, noout } = facts;
  const writes = ({ stops, isQuorate, osds }: Omit<CephFailure, 'node'>): boolean =>
    !stops && isQuorate && osds >= 2;
  const now = stateWithout(facts);
  const isDrawn = wordingOf(facts) === 'full' || (now.disks === 3 && size === 3 && minSize === 2);
  const canWrite = writes(now) && now.disks >= size + (noout ? 1 : 0);
  const isClear = (one: CephFailure): boolean => (one.stops ? one.node.disk === 'osd' : writes(one));
  return isDrawn && canWrite && failuresOf(facts).every(isClear);
}

const nodeSchema = z.string().check(z.regex(/^(on|off)( mon)?( osd| failed)?$/));
const schema = z
  .strictObject({
    nodes: z.array(nodeSchema).check(z.minLength(3), z.maxLength(5, { abort: true })),
    size: z.literal([2, 3, 4]),
    minSize: z.literal([1, 2, 3]),
    noout: z.optional(z.literal(true)),
  })
  .check(z.refine(canAsk));

/** The pool's rule, and then the other assumptions that the answer needs. */
export function cephNotes(facts: CephFacts, lang: Lang): readonly string[] {
  const [text, { disks, osds }] = [cephTexts(lang), stateWithout(facts)];
  const rule = text(`rule.${wordingOf(facts)}`, { size: facts.size, minSize: facts.minSize });
  if (disks === facts.size) return wordingOf(facts) === 'plain' ? [rule, text('note.majority')] : [rule];
  if (facts.noout) return [rule, text('note.spread'), text('note.noout')];
  if (osds < facts.size) return [rule, text('note.everywhere')];
  return [rule, text('note.spread'), ...(osds < disks ? [text('note.healed')] : [])];
}

function ask(facts: CephFacts, lang: Lang): AskedCase {
  const [text, wording, failures] = [cephTexts(lang), wordingOf(facts), failuresOf(facts)];
  const stoppers = failures.flatMap(({ node, stops }) => (stops ? node.name : []));
  const nameOf = ({ name, hasMonitor, disk }: CephNode): string =>
    text(`node.${disk}`, { node: name }) + (hasMonitor && wording === 'full' ? text('node.monitor') : '');
  const off = cephNodesOf(facts).flatMap((one) =>
    one.isOff ? text('describe.off', { node: nameOf(one) }) : [],
  );
  const options = failures.map(({ node, stops, hasCopies, values }) => {
    const reason = hasCopies ? (`${stops ? 'majority' : 'writes'}.${wording}` as const) : 'copies';
    const why = text(`why.${reason}`, { ...values, left: text.plural('left', values.copies) });
    return { id: node.name, text: nameOf(node), right: stops, why };
  });
  const now = stateWithout(facts).values;
  const nodes = formatList(stoppers, lang, 'disjunction');
  const values = { ...now, left: text.plural('left', now.copies), nodes, count: facts.nodes.length };
  const [isSafe, hasCopies] = [stoppers.length === 0, failures.every((one) => one.hasCopies)];
  const shortage = facts.noout && now.copies < facts.size ? 'noout' : 'copies';
  const lack = hasCopies ? (`majority.${wording}` as const) : shortage;
  const cause = text(`cause.${isSafe ? 'none' : lack}`, values);
  const why = isSafe ? cause : text(hasCopies ? 'none.majority' : `none.${shortage}`);
  return {
    question: text('question'),
    description: [text(`describe.${wording}`, values), ...off, ...cephNotes(facts, lang)].join(' '),
    action: text('action'),
    isMultiple: true,
    options: [...options, { id: NONE, text: text('none'), right: isSafe, why }],
    result: text(`result.${isSafe ? 'none' : stoppers.length === failures.length ? 'all' : 'some'}`, values),
    cause: facts.minSize === 1 ? `${cause} ${text('warning')}` : cause,
  };
}

/** Builds the follow-up question: the same cluster with one change that alters the answer. */
function twin(facts: CephFacts, lang: Lang): Twin<CephFacts> | undefined {
  const text = cephTexts(lang);
  const { noout, ...healed } = facts;
  const changed = (old: string, word: 'on' | 'osd' | 'failed'): Twin<CephFacts>[] =>
    facts.nodes.map((node, at) => ({
      facts: { ...facts, nodes: facts.nodes.with(at, node.replace(old, word)) },
      label: text(`twin.${word}`, { node: `PMX${at + 1}` }),
    }));
  const changes: Twin<CephFacts>[] = [
    { facts: noout ? healed : { ...facts, noout: true }, label: text(noout ? 'twin.healed' : 'twin.noout') },
    ...changed('off', 'on'),
    ...changed('failed', 'osd'),
    ...[2, 3, 1].map((minSize) => ({ facts: { ...facts, minSize }, label: text('twin.min', { minSize }) })),
    ...changed('osd', 'failed'),
  ];
  // The change must alter the answer for a node other than the changed one.
  const decides = (other: CephFacts): boolean =>
    cephNodesOf(facts)
      .filter(({ isOff }, at) => !isOff && facts.nodes[at] === other.nodes[at])
      .some((node) => stateWithout(facts, node).stops !== stateWithout(other, node).stops);
  return changes.find((one) => schema.safeParse(one.facts).success && decides(one.facts));
}

export const ceph: Family<CephFacts> = { schema, ask, twin };

/** For the build: `draw` samples a random question of a difficulty level, and questions of equal `shape` are duplicates. */
export const cephCases: CaseSource<CephFacts> = {
  family: ceph,
  draw(level, random) {
    const places = Array.from({ length: random.pick([3, 4, 5, 5]) }, (_, at) => at);
    const some = (wanted: number): boolean[] => random.shuffle(places).map((at) => at < wanted);
    const disks = some(level === 1 ? 3 : random.int(3, places.length));
    const monitors = some(level === 1 ? 0 : random.pick([2, 3, 3, 3, 3, 5]));
    const faults = some(level === 3 ? random.int(1, 2) : random.pick([0, 1, 1, 1]));
    const nodes = faults.map((isFaulty, at) => {
      const isOff = isFaulty && (!disks[at] || random.int(0, 1) === 0);
      const disk = isFaulty && !isOff ? ' failed' : ' osd';
      return `${isOff ? 'off' : 'on'}${monitors[at] ? ' mon' : ''}${disks[at] ? disk : ''}`;
    });
    const size = level === 1 ? 3 : random.pick([2, 3, 3, 3, 4]);
    const minSize = level === 1 ? 2 : random.pick([1, 2, 2, 2, 2, 3]);
    const noout = level === 3 && random.pick([true, false]);
    return schema.safeParse({ nodes, size, minSize, ...(noout && { noout }) }).data;
  },
  shape: ({ nodes, ...pool }) => JSON.stringify([nodes.toSorted(), pool]),
  brokenParts: ({ nodes }) => nodes.filter((node) => /off|failed/.test(node)).length,
};
