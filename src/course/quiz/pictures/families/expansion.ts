/**
 * Generates quiz questions on changing a ZFS pool: where new disks add space without lowering redundancy (`grow`), and
 * which vdevs can be removed (`remove`). `facts` are the parameters of one question, `ask` words it, and `twin` builds
 * a follow-up in which one change alters the answer. Sizes are in TB.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-expansion.de.json' with { type: 'json' };
import en from '#content/i18n/picture-expansion.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { textsFor } from '#i18n/texts.ts';
import { type AskedCase, answerOf, type CaseSource, type Family, NONE, type Random } from '../family.ts';
import { isHelper, isUsualWidth, parityOf, toleranceOf } from '../vdev-kinds.ts';

export const expansionTexts = (lang: Lang) => textsFor(lang, { de, en });

const SIZES = [1, 2, 4, 8] as const;
const vdev = z.strictObject({
  kind: z.enum(['disk', 'mirror', 'raidz1', 'raidz2', 'log', 'cache']),
  disks: z.array(z.literal(SIZES)).check(z.maxLength(4)),
  /** 12 if it is not given. */
  ashift: z.optional(z.literal(9)),
});
const vdevs = z.array(vdev).check(z.minLength(1), z.maxLength(4));
const fields = z.discriminatedUnion('task', [
  z.strictObject({
    task: z.literal('grow'),
    vdevs,
    newDisks: z.literal([1, 2]),
    newTb: z.literal(SIZES),
    pve: z.literal([8, 9]),
  }),
  z.strictObject({ task: z.literal('remove'), vdevs, usedTb: z.int().check(z.positive()) }),
]);
export type ExpansionFacts = z.infer<typeof fields>;
type Task<Name> = Extract<ExpansionFacts, { task: Name }>;
type Vdev = z.infer<typeof vdev>;

const tolerance = ({ kind, disks }: Vdev): number => toleranceOf(kind, disks.length);
const usableTb = (one: Vdev): number =>
  isHelper(one.kind) ? 0 : Math.min(...one.disks) * (one.disks.length - tolerance(one));
export const poolTb = (all: readonly Vdev[]): number => all.reduce((sum, one) => sum + usableTb(one), 0);

const POSSIBLE = ['widened', 'replaced', 'added', 'moved', 'helper'] as const;
type Refusal = 'copy' | 'small' | 'version' | 'single' | 'weaker' | 'raidz' | 'ashift' | 'full';
interface Outcome {
  readonly reason: (typeof POSSIBLE)[number] | Refusal;
  /** The space that the pool gains, or for a removal the space that it has left. */
  readonly tb?: number;
  /** The places in the vdev that new disks take. */
  readonly slots?: readonly number[];
}

function grow(one: Vdev, { newDisks, newTb, pve }: Task<'grow'>): Outcome {
  const { kind, disks } = one;
  const smallest = Math.min(...disks);
  if (newTb < smallest) return { reason: 'small' };
  if (parityOf(kind) > 0 && pve === 9) return { reason: 'widened', tb: smallest, slots: [disks.length] };
  const slots = disks.flatMap((size, at) => (size === smallest && size < newTb ? at : [])).slice(0, newDisks);
  const tb =
    usableTb({ kind, disks: disks.map((size, at) => (slots.includes(at) ? newTb : size)) }) - usableTb(one);
  if (tb > 0) return { reason: 'replaced', tb, slots };
  return kind === 'mirror'
    ? { reason: 'copy', slots: slots.length > 0 ? slots : [disks.length] }
    : { reason: 'version', slots };
}

function add({ vdevs, newDisks, newTb }: Task<'grow'>): Outcome {
  if (newDisks === 1) return { reason: 'single', slots: [0] };
  return { reason: vdevs.some((one) => tolerance(one) > 1) ? 'weaker' : 'added', tb: newTb, slots: [0, 1] };
}

function remove(one: Vdev, { vdevs, usedTb }: Task<'remove'>): Outcome {
  if (isHelper(one.kind)) return { reason: 'helper' };
  if (vdevs.some(({ kind }) => parityOf(kind) > 0)) return { reason: 'raidz' };
  if (vdevs.some(({ kind, ashift }) => !isHelper(kind) && ashift !== one.ashift)) return { reason: 'ashift' };
  const tb = poolTb(vdevs) - usableTb(one);
  return { reason: usedTb < tb ? 'moved' : 'full', tb };
}

function isAskable(facts: ExpansionFacts): boolean {
  const { vdevs } = facts;
  const data = vdevs.filter(({ kind }) => !isHelper(kind));
  if (!vdevs.every(({ kind, disks }) => isUsualWidth(kind, disks.length))) return false;
  // These kinds have no number in their titles, so two of them could not be told apart.
  if (['disk', 'log', 'cache'].some((name) => vdevs.filter(({ kind }) => kind === name).length > 1))
    return false;
  // "Lower redundancy" has one meaning only if all vdevs have the same.
  if (facts.task === 'grow')
    return (
      vdevs.length < 4 &&
      new Set(vdevs.map(tolerance)).size === 1 &&
      vdevs.every((one) => tolerance(one) > 0 && !isHelper(one.kind) && !one.ashift)
    );
  // Near the limit, ZFS's reserved space may decide whether the data fits, and the picture does not show that.
  const isClose = (one: Vdev): boolean => {
    const share = facts.usedTb / (poolTb(vdevs) - usableTb(one));
    return share > 0.8 && share <= 1;
  };
  return data.length > 1 && facts.usedTb < poolTb(vdevs) && !data.some(isClose);
}
const schema = fields.check(z.refine(isAskable));

/** The rows of the picture: each vdev, and the place for a new one, with what the command does there. */
export function placesOf(facts: ExpansionFacts, lang: Lang) {
  const text = expansionTexts(lang);
  const places = facts.vdevs.map((one, at) => ({
    ...(facts.task === 'grow' ? grow(one, facts) : remove(one, facts)),
    id: `${one.kind}-${at}`,
    title: one.kind === 'disk' ? text('single') : isHelper(one.kind) ? one.kind : `${one.kind}-${at}`,
    detail: isHelper(one.kind)
      ? ''
      : text(`detail.${facts.task}`, { tb: usableTb(one), ashift: one.ashift ?? 12 }),
    disks: one.disks,
  }));
  if (facts.task === 'grow')
    places.push({ ...add(facts), id: 'new', title: text('new'), detail: '', disks: [] });
  return places.map((place) => ({ ...place, right: POSSIBLE.some((reason) => reason === place.reason) }));
}

function ask(facts: ExpansionFacts, lang: Lang): AskedCase {
  const text = expansionTexts(lang);
  const { task, vdevs, ...numbers } = facts;
  const places = placesOf(facts, lang);
  const nameOf = (title: string): string => (title === text('single') ? text('single.name') : title);
  const options = places.map(({ id, title, detail, right, reason, tb = 0, disks }) => {
    const sizes = [...new Set(task === 'grow' ? disks : [])].map((size) =>
      text.plural('disks', disks.filter((one) => one === size).length, { tb: size }),
    );
    const why = text(`why.${reason}`, { ...numbers, vdev: nameOf(title), tb, smallest: Math.min(...disks) });
    return { id, text: [title, formatList(sizes, lang), detail].filter(Boolean).join(', '), right, why };
  });
  const right = options.filter((option) => option.right);
  const causeOf = (reason: (typeof POSSIBLE)[number] | 'raidz' | 'ashift' | 'full'): string[] => {
    const names = places.flatMap((place) => (place.reason === reason ? nameOf(place.title) : []));
    return names.length > 0
      ? [text(`cause.${reason}`, { vdevs: formatList(names, lang, 'disjunction') })]
      : [];
  };
  // If no data vdev can be removed, the explanation names the obstacle.
  const obstacles = causeOf('moved').length > 0 ? [] : (['raidz', 'ashift', 'full'] as const);
  const cause = [...obstacles, ...POSSIBLE].flatMap(causeOf).join(' ') || text('cause.grow');
  return {
    question: task === 'grow' ? text.plural('question.grow', facts.newDisks) : text('question.remove'),
    description:
      task === 'grow'
        ? text.plural('description.grow', facts.newDisks, numbers)
        : text('description.remove', { ...numbers, tb: poolTb(vdevs) }),
    action: text(`action.${task}`),
    isMultiple: true,
    options: [
      ...options,
      { id: NONE, text: text(`none.${task}`), right: right.length === 0, why: right[0]?.why ?? cause },
    ],
    result: right.length > 0 ? text.plural(`result.${task}`, right.length) : text(`result.${task}.none`),
    cause,
  };
}

/** Every case that differs in one fact, with the key of its label. */
function changesOf(facts: ExpansionFacts): (readonly [keyof typeof en, object])[] {
  if (facts.task === 'grow')
    return [
      ['twin.pve', { pve: facts.pve === 8 ? 9 : 8 }],
      facts.newDisks === 1 ? ['twin.pair', { newDisks: 2 }] : ['twin.single', { newDisks: 1 }],
      ...SIZES.map((newTb) => ['twin.size', { newTb }] as const),
    ];
  const { vdevs } = facts;
  return [
    [
      'twin.mirror',
      { vdevs: vdevs.map((one) => (parityOf(one.kind) > 0 ? { ...one, kind: 'mirror' } : one)) },
    ],
    ['twin.ashift', { vdevs: vdevs.map(({ kind, disks }) => ({ kind, disks })) }],
    ...Array.from({ length: poolTb(vdevs) }, (_, usedTb) => ['twin.used', { usedTb }] as const),
  ];
}

export const expansion: Family<ExpansionFacts> = {
  schema,
  ask,
  twin(facts, lang) {
    const answer = answerOf(ask(facts, lang));
    for (const [key, change] of changesOf(facts)) {
      const changed = schema.safeParse({ ...facts, ...change }).data;
      if (!changed || answerOf(ask(changed, lang)) === answer) continue;
      const { vdevs, ...numbers } = changed;
      return { facts: changed, label: expansionTexts(lang)(key, numbers) };
    }
    return undefined;
  },
};

function drawGrowth(level: number, { int, pick }: Random): Task<'grow'> {
  const survived = level === 3 ? int(1, 2) : 1;
  const vdevs = Array.from({ length: int(level === 3 ? 2 : 1, level === 1 ? 2 : 3) }, (): Vdev => {
    const kind = int(0, 1) > 0 ? 'mirror' : survived === 1 ? 'raidz1' : 'raidz2';
    const size = pick([2, 4]);
    const length = kind === 'mirror' ? survived + 1 : int(3, 4);
    return { kind, disks: Array.from({ length }, () => (level === 1 ? size : pick([2, 4]))) };
  });
  const newTb = level === 1 ? pick([4, 8]) : pick([2, 4, 4, 8]);
  return { task: 'grow', vdevs, newDisks: pick([1, 2]), newTb, pve: level === 1 ? 9 : pick([8, 9]) };
}

function drawRemoval(level: number, { int, pick }: Random): Task<'remove'> {
  const vdevOf = (kind: Vdev['kind'], count: number): Vdev => ({
    kind,
    disks: Array<Vdev['disks'][number]>(count).fill(pick(SIZES)),
  });
  const vdevs = [int(0, 1) === 0 ? pick([vdevOf('raidz1', 3), vdevOf('raidz2', 4)]) : vdevOf('mirror', 2)];
  if (int(0, 1) === 0) vdevs.push(vdevOf('mirror', 2));
  const last = int(0, 2) === 0 ? vdevOf('disk', 1) : vdevOf('mirror', 2);
  vdevs.push(level === 3 && int(0, 1) === 0 ? { ...last, ashift: 9 } : last);
  if (level > 1 && int(0, 3) > 0) vdevs.push({ kind: pick(['log', 'cache']), disks: [1] });
  return { task: 'remove', vdevs, usedTb: int(1, poolTb(vdevs) - 1) };
}

/** For the build: `draw` samples a random question of a difficulty level, and questions of equal `shape` are duplicates. */
export const expansionCases: CaseSource<ExpansionFacts> = {
  family: expansion,
  draw: (level, random) =>
    schema.safeParse((random.int(0, level + 1) === 0 ? drawGrowth : drawRemoval)(level, random)).data,
  shape(facts) {
    const places = placesOf(facts, 'en').map(({ id, reason, disks }) => {
      const sizes = reason === 'raidz' || reason === 'ashift' ? [] : disks.toSorted();
      return `${id.split('-')[0]} ${reason} ${sizes}`;
    });
    return `${facts.task === 'grow' && facts.newDisks} ${places.toSorted()}`;
  },
  brokenParts: () => 0,
};
