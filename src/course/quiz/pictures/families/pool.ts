/**
 * Generates quiz questions that ask which further disk failures would destroy a degraded ZFS pool. `facts` are the
 * parameters of one question, `ask` words it, and `twin` builds a follow-up in which one change alters the answer.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-pool.de.json' with { type: 'json' };
import en from '#content/i18n/picture-pool.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { textsFor } from '#i18n/texts.ts';
import { type AskedCase, type CaseSource, type Family, NONE, type Random } from '../family.ts';
import { isHelper, isUsualWidth, parityOf, toleranceOf, VDEV_KINDS } from '../vdev-kinds.ts';

export const poolTexts = (lang: Lang) => textsFor(lang, { de, en });

const fields = z.strictObject({
  vdevs: z
    .array(z.strictObject({ kind: z.enum(VDEV_KINDS), disks: z.literal([1, 2, 3, 4, 5, 6]) }))
    .check(z.minLength(2), z.maxLength(4)),
  /** The disks are named `sda`, `sdb` and so on, in the order of the vdevs. */
  failed: z.array(z.string()).check(z.maxLength(5)),
  /** A new disk that has taken the place of a failed one. */
  resilvering: z.array(z.string()).check(z.maxLength(1)),
});
export type PoolFacts = z.infer<typeof fields>;
type VdevFacts = PoolFacts['vdevs'][number];

export function vdevsOf({ vdevs, failed, resilvering }: PoolFacts) {
  const stateOf = (label: string) =>
    failed.includes(label) ? 'broken' : resilvering.includes(label) ? 'resilvering' : 'present';
  let letter = 'a'.charCodeAt(0);
  return vdevs.map(({ kind, disks: count }, at) => {
    const labels = Array.from({ length: count }, () => `sd${String.fromCharCode(letter++)}`);
    const disks = labels.map((label) => ({ label, state: stateOf(label) }) as const);
    const intact = labels.filter((label) => stateOf(label) === 'present');
    /** How many more disks the vdev can lose. */
    const margin = toleranceOf(kind, count) - (count - intact.length);
    return { kind, at, disks, intact, margin, fatal: margin === 0 && !isHelper(kind) ? intact : [] };
  });
}
export type Vdev = ReturnType<typeof vdevsOf>[number];

const fatalDisks = (facts: PoolFacts): string[] => vdevsOf(facts).flatMap(({ fatal }) => fatal);

/** The picture has two rows of six places, and a vdev takes at least two. */
function fitsPicture({ vdevs }: PoolFacts): boolean {
  const widths = vdevs.map(({ disks }) => Math.max(disks, 2));
  const fitsRow = (row: number[]): boolean => row.reduce((sum, width) => sum + width, 0) <= 6;
  return widths.some((_, at) => fitsRow(widths.slice(0, at)) && fitsRow(widths.slice(at)));
}

function isAskable(facts: PoolFacts): boolean {
  const vdevs = vdevsOf(facts);
  const troubled = vdevs.flatMap(({ disks }) => disks).filter(({ state }) => state !== 'present');
  return (
    fitsPicture(facts) &&
    troubled.length === facts.failed.length + facts.resilvering.length &&
    vdevs.some(({ kind }) => kind === 'mirror' || parityOf(kind) > 0) &&
    // A log holds so little that its resilver is over at once.
    vdevs.every(({ kind, disks }) => kind !== 'log' || disks.every(({ state }) => state !== 'resilvering')) &&
    vdevs.every(({ kind, disks, margin }) => margin >= 0 && isUsualWidth(kind, disks.length))
  );
}
const schema = fields.check(z.refine(isAskable));

export function titleOf({ kind, at }: Vdev, lang: Lang): string {
  if (kind === 'special' || isHelper(kind)) return kind;
  return kind === 'disk' ? poolTexts(lang)('single') : `${kind}-${at}`;
}

/** The redundancy that the vdev's title does not spell out. */
export function layoutNote({ kind, disks }: Vdev, lang: Lang): string {
  if (parityOf(kind) > 0) return poolTexts(lang).plural('parity', parityOf(kind));
  return kind !== 'mirror' && disks.length > 1 ? poolTexts(lang)('mirrored') : '';
}

/** One sentence on the failed disks among these, and one on the disk that is rebuilding. */
export const troublesOf = (disks: Vdev['disks'], lang: Lang): string[] =>
  (['broken', 'resilvering'] as const).flatMap((trouble) => {
    const names = disks.flatMap(({ label, state }) => (state === trouble ? label : []));
    const values = { disks: formatList(names, lang) };
    return names.length > 0 ? poolTexts(lang).plural(`disk.${trouble}`, names.length, values) : [];
  });

function ask(facts: PoolFacts, lang: Lang): AskedCase {
  const text = poolTexts(lang);
  const vdevs = vdevsOf(facts);
  const fatal = fatalDisks(facts);
  const nameOf = (vdev: Vdev): string =>
    vdev.kind === 'special' || vdev.kind === 'disk'
      ? text(`name.${vdev.kind}`, { disk: vdev.intact.join() })
      : titleOf(vdev, lang);
  const why = (vdev: Vdev, disk: string): string => {
    const { kind, margin, intact, disks } = vdev;
    const missing = disks.length - intact.length + 1;
    const values = { disk, missing, vdev: nameOf(vdev), parity: parityOf(kind) };
    if (kind === 'log' || kind === 'cache' || kind === 'disk') return text(`why.${kind}`, values);
    if (!intact.includes(disk)) return text('why.resilvering', values);
    if (margin > 0)
      return values.parity ? text.plural('why.parityLeft', missing, values) : text('why.copies', values);
    const loss = values.parity ? 'parityUsed' : kind === 'special' ? 'special' : 'lastCopy';
    const rebuilding = disks.filter(({ state }) => state === 'resilvering');
    return [...troublesOf(rebuilding, lang), text(`why.${loss}`, values)].join(' ');
  };
  const description = vdevs.flatMap((vdev) => {
    const size = text.plural('description', vdev.disks.length, { vdev: titleOf(vdev, lang) });
    const note = layoutNote(vdev, lang);
    return [note ? `${size} (${note}).` : `${size}.`, ...troublesOf(vdev.disks, lang)];
  });
  const options = vdevs.flatMap((vdev) =>
    vdev.disks
      .filter(({ state }) => state !== 'broken')
      .map(({ label: id }) => ({
        id,
        text: `${id}, ${titleOf(vdev, lang)}`,
        right: fatal.includes(id),
        why: why(vdev, id),
      })),
  );
  const weak = vdevs.filter((vdev) => vdev.fatal.length > 0).map(nameOf);
  const cause = weak.length > 0 ? text('cause', { vdevs: formatList(weak, lang) }) : text('cause.none');
  return {
    question: text('question'),
    description: description.join(' '),
    action: text('action'),
    isMultiple: true,
    options: [...options, { id: NONE, text: text('none'), right: fatal.length === 0, why: cause }],
    result: fatal.length > 0 ? text.plural('result', fatal.length) : text('result.none'),
    cause,
  };
}

export const pool: Family<PoolFacts> = {
  schema,
  ask,
  twin(facts, lang) {
    const { failed, resilvering } = facts;
    const intact = vdevsOf(facts).flatMap((vdev) => vdev.intact);
    const change = (key: 'resilvered' | 'intact' | 'failed', disk: string, changed: Partial<PoolFacts>) => ({
      facts: { ...facts, ...changed },
      label: poolTexts(lang)(`twin.${key}`, { disk }),
    });
    return [
      ...resilvering.map((disk) => change('resilvered', disk, { resilvering: [] })),
      ...failed.map((disk) => change('intact', disk, { failed: failed.filter((one) => one !== disk) })),
      ...intact.map((disk) => change('failed', disk, { failed: [...failed, disk].toSorted() })),
    ].find(
      (twin) =>
        schema.safeParse(twin.facts).success && `${fatalDisks(twin.facts)}` !== `${fatalDisks(facts)}`,
    );
  },
};

/** Level 1 has only mirrors, level 2 may mix layouts, and level 3 adds special, log or cache vdevs. */
function drawVdevs(level: number, { int, pick, shuffle }: Random): VdevFacts[] {
  const drawData = (): VdevFacts => {
    const kind = level === 1 ? 'mirror' : pick(['mirror', 'raidz1', 'raidz2', 'raidz2', 'raidz3']);
    return { kind, disks: kind === 'mirror' ? pick([2, 2, 3]) : pick([3, 4, 5, 6]) };
  };
  const usual = drawData();
  const data = Array.from({ length: int(1, level === 3 ? 2 : 3) }, () => (level === 1 ? drawData() : usual));
  if (level === 1) return [...data, drawData()];
  if (level === 2) return [...data, pick([usual, drawData(), drawData(), { kind: 'disk', disks: 1 }])];
  const others = shuffle(['special', 'log', 'cache'] as const).slice(int(0, 2));
  return [...data, ...others.map((kind) => ({ kind, disks: pick([1, 2]) }))];
}

/** For the build: `draw` samples a random question of a difficulty level, and questions of equal `shape` are duplicates. */
export const poolCases: CaseSource<PoolFacts> = {
  family: pool,
  draw(level, random) {
    const vdevs = drawVdevs(level, random);
    const disks = vdevsOf({ vdevs, failed: [], resilvering: [] }).flatMap(({ intact }) => intact);
    const failed = random.shuffle(disks).slice(0, random.int(1, level === 1 ? 2 : 4));
    const resilvering = failed.splice(0, level === 1 ? 0 : random.int(0, 1));
    return schema.safeParse({ vdevs, failed: failed.toSorted(), resilvering }).data;
  },
  shape: (facts) =>
    vdevsOf(facts)
      .map(({ kind, disks }) => `${kind} ${disks.map(({ state }) => state).toSorted()}`)
      .toSorted()
      .join(),
  brokenParts: ({ failed }) => failed.length,
};
