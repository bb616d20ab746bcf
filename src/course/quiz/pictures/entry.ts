/**
 * Builds picture questions from their keys. An entry of the question bank ties a question generator (`Family`) to a
 * lesson. A case is one generated question, and its key contains its parameters (`facts`) as base64url JSON, as in
 * `M7-P1~failover-eyJ…`, so stored answers and links stay valid when the bank changes.
 */
import type { Lang } from '#i18n/language.ts';
import { textSeed } from '#simulator/kernel/random.ts';
import { isObject, parseJson } from '../../base/json.ts';
import { fromBase64Url, toBase64Url } from '../../files/base64-url.ts';
import type { LessonAnchor, PictureQuestion } from '../local-question.ts';
import { type CaseLevel, FAMILY_IDS, type Family, type FamilyId } from './family.ts';

/** A question of `content/quizzes/pictures/` in one language. */
export interface PictureEntry {
  /** Such as `M7-P1`. */
  readonly id: string;
  readonly family: FamilyId;
  readonly lesson: string;
  /** The lesson heading that covers the answer: `#anchor`, or '' for the top of the lesson. */
  readonly anchor: string;
  readonly place?: LessonAnchor;
  /** The levels that a learner can answer after this lesson. Without any, only the example is asked. */
  readonly levels: readonly CaseLevel[];
  /** Restricts the entry to the cases that have these facts. */
  readonly only: Readonly<Record<string, string>>;
  /** The key of the case that lessons and the deck builder show. */
  readonly example: string;
}

/** The facts of a family's cases, by level. */
export type FamilyCases = Readonly<Record<CaseLevel, readonly unknown[]>>;

const CASE_KEY = /^(M\d{1,2}-P\d{1,3})~([a-z-]+)-(ey[\w-]{1,4000})$/;

export function caseKey({ id, family }: Pick<PictureEntry, 'id' | 'family'>, facts: unknown): string {
  return `${id}~${family}-${toBase64Url(new TextEncoder().encode(JSON.stringify(facts)))}`;
}

/** The family that a key names. Undefined for a text question's key or an invalid one. */
export function familyOfKey(key: string): FamilyId | undefined {
  const name = CASE_KEY.exec(key)?.[2];
  return FAMILY_IDS.find((id) => id === name);
}

/** Decodes a key. Undefined if it is invalid, or if the family's schema rejects its facts. */
export function factsOfKey<Facts>(key: string, family: Family<Facts>): Facts | undefined {
  try {
    const json = new TextDecoder().decode(fromBase64Url(CASE_KEY.exec(key)?.[3] ?? ''));
    return family.schema.safeParse(parseJson(json)).data;
  } catch {
    return undefined;
  }
}

export function casesOf({ only }: PictureEntry, cases: FamilyCases, level: CaseLevel): readonly unknown[] {
  const wanted = Object.entries(only);
  return cases[level].filter(
    (facts) => isObject(facts) && wanted.every(([name, value]) => facts[name] === value),
  );
}

/** The key of the case that the seed selects. It is the same in both languages. */
export function drawCase(entry: PictureEntry, cases: FamilyCases, level: CaseLevel, seed: number): string {
  const pool = casesOf(entry, cases, level);
  const facts = pool[(textSeed(`case ${entry.id} ${seed}`) >>> 0) % pool.length];
  return facts === undefined ? entry.example : caseKey(entry, facts);
}

/** The question with this key, or undefined if the key is invalid. */
export function pictureQuestion(
  key: string,
  entry: Pick<PictureEntry, 'id' | 'family' | 'lesson' | 'anchor' | 'place'>,
  family: Family,
  lang: Lang,
): PictureQuestion | undefined {
  const facts = factsOfKey(key, family);
  if (facts === undefined) return undefined;
  const { lesson, anchor, place } = entry;
  const twin = family.twin(facts, lang);
  return {
    ...family.ask(facts, lang),
    type: 'picture',
    id: key,
    lesson,
    anchor,
    family: entry.family,
    facts,
    ...(place && { place }),
    ...(twin && { twin: { key: caseKey(entry, twin.facts), label: twin.label } }),
  };
}
