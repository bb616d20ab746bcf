/**
 * Generates quiz questions that ask which blocks ZFS frees when snapshots or files are deleted. The picture has a row
 * for each snapshot, oldest first, and one for the dataset. `facts` are the parameters of one question, `ask` words it,
 * and `twin` builds a follow-up in which one more or one fewer deletion alters the answer.
 */
import * as z from 'zod/mini';
import de from '#content/i18n/picture-snapshots.de.json' with { type: 'json' };
import en from '#content/i18n/picture-snapshots.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { formatList } from '#i18n/list.ts';
import { textsFor } from '#i18n/texts.ts';
import { type AskedCase, type CaseSource, type Family, NONE } from '../family.ts';

export const snapshotsTexts = (lang: Lang) => textsFor(lang, { de, en });

const SNAPSHOTS = ['mon', 'tue', 'wed'] as const;
/** The dataset's files. Each consists of two block positions, the picture's columns. */
export const FILES = ['shop', 'mail'] as const;
const DELETABLE = [...SNAPSHOTS, ...FILES] as const;
type Name = (typeof DELETABLE)[number];

const fields = z.strictObject({
  /** For each of the four positions, the block's version in each row. `112` was overwritten after the second snapshot. */
  versions: z.array(z.string().check(z.regex(/^(?=.{2,4}$)1+(2+(3+4?)?)?$/))).check(z.length(4)),
  deleted: z.array(z.enum(DELETABLE)).check(z.minLength(1), z.maxLength(3)),
});
export type SnapshotsFacts = z.infer<typeof fields>;

export const snapshotsOf = ({ versions }: SnapshotsFacts): Name[] =>
  SNAPSHOTS.slice(0, (versions[0]?.length ?? 1) - 1);

const schema = fields.check(
  z.refine(({ versions }) => new Set(versions.map(({ length }) => length)).size === 1),
  z.refine(
    (facts) =>
      [...snapshotsOf(facts), ...FILES].filter((name) => facts.deleted.includes(name)).length ===
      facts.deleted.length,
  ),
);

/** The blocks are numbered from 1, position by position. */
export function blocksOf(facts: SnapshotsFacts) {
  const blocks = facts.versions.flatMap((versions, column) => {
    const rows = [...snapshotsOf(facts), FILES[column < 2 ? 0 : 1]];
    return [...new Set(versions)].map((version) => {
      const holders = rows.filter((_, row) => versions[row] === version);
      const left = holders.filter((name) => !facts.deleted.includes(name));
      return { column, row: versions.indexOf(version), holders, left };
    });
  });
  return blocks.map((block, at) => ({ ...block, id: `${at + 1}` }));
}

const freedOf = (facts: SnapshotsFacts): string[] =>
  blocksOf(facts).flatMap(({ id, left }) => (left.length === 0 ? id : []));

function ask(facts: SnapshotsFacts, lang: Lang): AskedCase {
  const text = snapshotsTexts(lang);
  const list = (names: readonly Name[]): string =>
    formatList(
      names.map((name) => text(`name.${name}`)),
      lang,
    );
  const options = blocksOf(facts).map(({ id, holders, left }) => ({
    id,
    text: text('block', { id, names: list(holders) }),
    right: left.length === 0,
    why:
      left.length === 0
        ? text.plural('why.freed', holders.length, { id, names: list(holders) })
        : text.plural('why.kept', left.length, { id, names: list(left) }),
  }));
  const freed = options.filter(({ right }) => right);
  const cause = text(freed.length > 0 ? 'cause' : 'cause.none');
  return {
    question: text('question', { names: list(facts.deleted) }),
    description: text('description'),
    action: text('action'),
    isMultiple: true,
    options: [
      ...options,
      { id: NONE, text: text('none'), right: freed.length === 0, why: freed[0]?.why ?? cause },
    ],
    result: freed.length > 0 ? text.plural('result', freed.length) : text('result.none'),
    cause,
  };
}

export const snapshots: Family<SnapshotsFacts> = {
  schema,
  ask,
  twin(facts, lang) {
    const text = snapshotsTexts(lang);
    return DELETABLE.map((name) => {
      const deleted = DELETABLE.filter((one) => facts.deleted.includes(one) !== (one === name));
      const label = text(deleted.includes(name) ? 'twin.delete' : 'twin.keep', {
        name: text(`name.${name}`),
      });
      return { facts: { ...facts, deleted }, label };
    }).find(
      (twin) => schema.safeParse(twin.facts).success && `${freedOf(twin.facts)}` !== `${freedOf(facts)}`,
    );
  },
};

/** For the build: `draw` samples a random question of a difficulty level, and questions of equal `shape` are duplicates. */
export const snapshotsCases: CaseSource<SnapshotsFacts> = {
  family: snapshots,
  draw(level, { int, shuffle }) {
    const count = level === 3 ? 3 : int(level, level + 1);
    const versions = Array.from({ length: 4 }, () => {
      let version = 1;
      return `1${Array.from({ length: count }, () => (int(0, 4) < 2 ? ++version : version)).join('')}`;
    });
    const chosen = shuffle([...SNAPSHOTS.slice(0, count), ...FILES]).slice(0, level);
    return { versions, deleted: DELETABLE.filter((name) => chosen.includes(name)) };
  },
  shape: ({ versions, deleted }) =>
    `${SNAPSHOTS.filter((name) => deleted.includes(name))} ${versions
      .map((column, at) => `${column} ${deleted.includes(FILES[at < 2 ? 0 : 1])}`)
      .toSorted()}`,
  brokenParts: () => 0,
};
