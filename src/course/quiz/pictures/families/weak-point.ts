/**
 * Generates quiz questions that ask for the single point of failure in a two-node cluster: the part whose failure stops
 * the example VM, "the shop", until it is repaired. `facts` are the parameters of one question, `ask` words it, and
 * `twin` builds a follow-up in which one change alters the answer. For the build, `draw` samples random questions, and
 * those of equal `shape` are duplicates.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-weak-point.de.json' with { type: 'json' };
import en from '#content/i18n/picture-weak-point.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import {
  contenders,
  deciderOf,
  explainedWith,
  fateOf,
  hostOf,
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
export const weakPointTexts = (lang: Lang) => textsFor(lang, { de, en });

/** `cable1` and `disk1` are node 1's first cable and disk. The Corosync link `link2` is never an answer option. */
const PARTS = [
  'qdevice',
  'switch1',
  'switch2',
  'cable1',
  'cable2',
  'node1',
  'link1',
  'link2',
  'node2',
  'disk1',
  'ups1',
  'ups2',
  'disk2',
] as const;
export type Part = (typeof PARTS)[number];
/** The choices for each aspect of the cluster's design, the safest first. */
const DESIGNS = {
  lan: ['switches', 'bond', 'single'],
  ups: ['own', 'shared'],
  qdevice: ['own', 'vm1', 'vm2', 'none'],
  replica: [true, false],
  links: [2, 1, 0],
  disks: [2, 1],
} as const;

const fields = z.strictObject({
  /** The node that runs the shop. The other node is `3 - shop`. */
  shop: z.literal([1, 2]),
  /** Each node has a cable to each of two switches, two cables to one switch, or a single cable. */
  lan: z.enum(DESIGNS.lan),
  ups: z.enum(DESIGNS.ups),
  /** A machine of its own, or a VM on that node. */
  qdevice: z.enum(DESIGNS.qdevice),
  replica: z.boolean(),
  /** Without a link of its own, Corosync uses the LAN. */
  links: z.literal(DESIGNS.links),
  disks: z.literal(DESIGNS.disks),
  broken: z.optional(z.enum(PARTS)),
  /** The answer options, of which at most one stops the shop. */
  parts: z.array(z.enum(PARTS)).check(z.minLength(3), z.maxLength(4)),
});
export type WeakPoint = z.infer<typeof fields>;

function partsOf({ lan, ups, qdevice, links }: Omit<WeakPoint, 'parts'>): Part[] {
  const lacks: Partial<Record<Part, boolean>> = {
    qdevice: qdevice !== 'own',
    switch2: lan !== 'switches',
    link1: links < 1,
    link2: links < 2,
    ups2: ups === 'shared',
  };
  return PARTS.filter((part) => !lacks[part]);
}

/** Computes which nodes run and reach each other, the LAN and the QDevice once `part` has failed too. */
export function situationOf(facts: WeakPoint, part?: Part): Situation {
  const { lan, qdevice, links } = facts;
  const works = (name: string): boolean => name !== part && name !== facts.broken;
  const running = [1, 2].filter(
    (id) => works(`node${id}`) && works(facts.ups === 'own' ? `ups${id}` : 'ups1'),
  );
  const isWired = (id: number): boolean =>
    lan === 'switches'
      ? (works(`cable${id}`) && works(`switch${id}`)) || works(`switch${3 - id}`)
      : works('switch1') && (lan === 'bond' || works(`cable${id}`));
  const onLan = running.filter(isWired);
  const areJoined = links === 0 ? onLan.length === 2 : works('link1') || (links === 2 && works('link2'));
  const isDeviceUp = qdevice === 'own' ? works('qdevice') : onLan.includes(qdevice === 'vm1' ? 1 : 2);
  return {
    nodes: 2,
    groups: areJoined ? [running] : running.map((id) => [id]),
    deviceClients: qdevice === 'none' ? undefined : onLan.filter(() => isDeviceUp),
    onLan,
    shop: facts.shop,
    ha: true,
    replica: facts.replica,
  };
}

export const losesDisk = ({ shop, disks }: WeakPoint, part?: Part): boolean =>
  disks === 1 && part === `disk${shop}`;
const stopsShop = (facts: WeakPoint, part: Part): boolean =>
  losesDisk(facts, part) || !hostOf(situationOf(facts, part));
export const weakPointOf = (facts: WeakPoint): Part | undefined =>
  facts.parts.find((part) => stopsShop(facts, part));

function canAsk(facts: WeakPoint): boolean {
  const { shop, qdevice, links, disks, broken, parts } = facts;
  const [present, before] = [partsOf(facts), situationOf(facts)];
  const candidates = present.filter((part) => parts.includes(part) && part !== broken && part !== 'link2');
  const isUnsplit = before.groups.length === 1 || broken === `node${3 - shop}`;
  if (candidates.join() !== parts.join() || !isUnsplit || hostOf(before) !== shop) return false;
  if (broken && (!present.includes(broken) || /disk|ups/.test(broken))) return false;
  // After a split, a QDevice that is a VM could stop halfway through the failover.
  if (qdevice.startsWith('vm') && (links < 2 || broken)) return false;
  // The short course does not say whether a node outlives its only disk, so the answer must not depend on that.
  const isUnclear = (id: 1 | 2): boolean =>
    parts.includes(`disk${id}`) && stopsShop(facts, `disk${id}`) !== stopsShop(facts, `node${id}`);
  if (disks === 1 && (isUnclear(1) || isUnclear(2))) return false;
  return parts.filter((part) => stopsShop(facts, part)).length <= 1;
}

function nameOf({ lan, ups, links, disks }: WeakPoint, part: Part, lang: Lang): string {
  const isOnly = {
    switch1: lan !== 'switches',
    cable: lan === 'single',
    link: links === 1,
    disk: disks === 1,
    ups: ups === 'shared',
  };
  const isSingle = Object.entries(isOnly).some(([kind, is]) => is && part.startsWith(kind));
  const form = isSingle ? 'only' : lan === 'bond' && part.startsWith('cable') ? 'bond' : 'part';
  return weakPointTexts(lang)(`${form}.${part}` as Key);
}

const capitalized = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);
const isTie = (facts: WeakPoint, part: Part): boolean => contenders(situationOf(facts, part)).length > 1;
const OUTCOMES_WITH_TEXT = ['keeps', 'dead', 'reset', 'unreachable', 'noQuorum', 'noReplica'] as const;

/** What the part's failure does, as the second half of a sentence. */
function effectOf(facts: WeakPoint, part: Part, lang: Lang): string {
  const text = weakPointTexts(lang);
  const situation = situationOf(facts, part);
  const node = deciderOf(situation);
  const values = { ...tallyOf(situation, node), node: nodeName(node) };
  if (part === `disk${facts.shop}`) return text(`effect.disks.${facts.disks}`);
  if (part.startsWith('disk')) return text('effect.otherDisk', values);
  if (!facts.broken && JSON.stringify(situation) === JSON.stringify(situationOf(facts)))
    return text(part === 'link1' ? 'effect.otherLink' : 'effect.otherCable');
  if (situation.onLan.length === 0 && part.startsWith('switch')) return text('effect.noLan');
  const fate = OUTCOMES_WITH_TEXT.find((one) => one === fateOf(situation, node)) ?? 'takesOver';
  const effect = text(`effect.${fate}`, values);
  if (isTie(facts, part)) return text('effect.tie', { effect });
  return facts.qdevice.startsWith('vm') && values.votes === 1 ? text('effect.vm', { effect }) : effect;
}

/** Describes the picture for screen readers, without the details that no answer option depends on. */
function descriptionOf(facts: WeakPoint, lang: Lang): string {
  const text = weakPointTexts(lang);
  const { shop, broken } = facts;
  const concerns = (kinds: RegExp): boolean => kinds.test([...facts.parts, broken].join());
  const sentences = [
    broken && capitalized(text('is.broken', { part: nameOf(facts, broken, lang) })),
    text('is.shop', { node: nodeName(shop) }),
    text(`is.replica.${facts.replica}`, { other: nodeName(3 - shop) }),
    text(`is.qdevice.${facts.qdevice}`),
    concerns(/switch|cable/) && text(`is.lan.${facts.lan}`),
    concerns(/switch|cable|link/) && text(`is.links.${facts.links}`),
    concerns(/ups/) && text(`is.ups.${facts.ups}`),
    concerns(/disk/) && text(`is.disks.${facts.disks}`),
  ];
  return sentences.filter(Boolean).join(' ');
}

function causeOf(facts: WeakPoint, weak: Part, lang: Lang): string {
  const text = weakPointTexts(lang);
  const { broken, ...repaired } = facts;
  const effect = effectOf(facts, weak, lang);
  if (!broken || stopsShop(repaired, weak)) return text('why', { part: nameOf(facts, weak, lang), effect });
  return capitalized(text('cause.broken', { part: nameOf(facts, broken, lang), effect }));
}

function ask(facts: WeakPoint, lang: Lang): AskedCase {
  const text = weakPointTexts(lang);
  const weak = weakPointOf(facts);
  const cause = weak ? causeOf(facts, weak, lang) : text('cause.none');
  const options = facts.parts.map((id) => {
    const part = nameOf(facts, id, lang);
    const why = text('why', { part, effect: effectOf(facts, id, lang) });
    return { id, text: capitalized(part), right: id === weak, why };
  });
  const hasTie = facts.parts.some((part) => isTie(facts, part));
  return {
    question: hasTie ? `${text('question.tie')} ${text('question')}` : text('question'),
    description: descriptionOf(facts, lang),
    action: text('action'),
    isMultiple: false,
    options: [...options, { id: NONE, text: text('none'), right: !weak, why: cause }],
    result: weak ? text('result', { part: nameOf(facts, weak, lang) }) : text('result.none'),
    cause,
    explainedWith: weak && explainedWith(situationOf(facts, weak)),
  };
}

function twin(facts: WeakPoint, lang: Lang): Twin<WeakPoint> | undefined {
  const text = weakPointTexts(lang);
  const { broken, ...repaired } = facts;
  const weak = weakPointOf(facts);
  const changes = Object.entries(DESIGNS).flatMap(([name, values]) =>
    values.map((value) => ({
      facts: { ...facts, [name]: value },
      label: text(`twin.${name}.${value}` as Key),
    })),
  );
  const twins = [{ facts: repaired, label: text('twin.repaired') }, ...changes].filter(
    (one) => weakPointOf(one.facts) !== weak && canAsk(one.facts),
  );
  // The best twin removes the weak point.
  return twins.find((one) => !weakPointOf(one.facts)) ?? twins[0];
}

export const weakPoint: Family<WeakPoint> = { schema: fields.check(z.refine(canAsk)), ask, twin };

const RARE_KINDS = ['qdevice', 'cable', 'link'] as const;

/** Level 1 leaves out cables and links, level 2 has them, and in level 3 a part is broken already. */
function draw(level: CaseLevel, { pick, shuffle }: Random): WeakPoint | undefined {
  const design: WeakPoint = {
    shop: pick([1, 2]),
    lan: level === 1 ? pick(['switches', 'single']) : pick(DESIGNS.lan),
    ups: pick(['own', 'own', 'shared']),
    qdevice: pick(['own', 'own', 'own', 'own', ...DESIGNS.qdevice]),
    replica: pick([true, true, true, false]),
    links: level === 1 ? 2 : pick(DESIGNS.links),
    disks: pick([2, 2, 1]),
    ...(level === 3 && { broken: pick(PARTS) }),
    parts: [],
  };
  const candidates = shuffle(partsOf(design)).filter(
    (part) => part !== design.broken && part !== 'link2' && (level > 1 || !/cable|link/.test(part)),
  );
  const wanted = pick([NONE, 'switch', 'node', 'disk', 'ups', ...RARE_KINDS, ...RARE_KINDS, ...RARE_KINDS]);
  const weak = candidates.filter((part) => part.startsWith(wanted) && stopsShop(design, part)).slice(0, 1);
  // Skip the trivial question in which one node is already down and the answer is the other node or its UPS.
  const isTrivial = design.broken?.startsWith('node') && (wanted === 'node' || wanted === 'ups');
  const isOfLevel1 = design.lan !== 'bond' && design.links === 2 && !/cable|link/.test(wanted);
  if (level === 2 && isOfLevel1) return undefined;
  if (isTrivial || (weak.length === 0 && wanted !== NONE)) return undefined;
  const chosen = [...weak, ...candidates.filter((part) => !stopsShop(design, part))].slice(0, 4);
  const facts = { ...design, parts: PARTS.filter((part) => chosen.includes(part)) };
  return chosen.length === 4 && canAsk(facts) ? facts : undefined;
}

function shape(facts: WeakPoint): string {
  const { shop, lan, ups, qdevice, replica, links, disks, broken } = facts;
  const role = (name = ''): string => name.replace(/(?<!link)\d/, (id) => `${Number(id) === shop}`);
  const weak = weakPointOf(facts);
  const isOnly = (weak === 'switch1' && lan !== 'switches') || (weak === 'ups1' && ups === 'shared');
  return [lan, ups, role(qdevice), replica, links, disks, role(broken), isOnly ? weak : role(weak)].join();
}

export const weakPointCases: CaseSource<WeakPoint> = {
  family: weakPoint,
  draw,
  shape,
  brokenParts: ({ broken }) => Number(broken !== undefined),
};
