/** The subject of an answer or tick: the guest, node, pool or disk for which it was given. It counts for no other. */
import type { NameRules } from './names.ts';
import {
  allInstructions,
  itemsOf,
  type Outline,
  type Probe,
  probesOf,
  questionOfProbe,
  type Step,
  stepsOf,
  stopsOf,
} from './outline.ts';
import { readName } from './read-names.ts';

/**
 * The value of each name. A field without a valid name has a number instead, which is new whenever the field changes,
 * so that the next guest of a reader who names none is another subject too.
 */
export type Subject = Readonly<Record<string, string | number>>;

/** The number of a field that nobody has touched. */
const UNTOUCHED = 0;

/** What stands in a field, and a number that grows with each change. */
export interface Typed {
  readonly value: string;
  readonly at: number;
}

export const isInVerification = (page: Outline, item: Probe | Step): boolean =>
  !allInstructions(page.instructions).includes(item);

function ownNames(page: Outline, item: Probe | Step, value: string | undefined): readonly string[] {
  // The verification confirms the work of all steps.
  if (isInVerification(page, item)) return stepsOf(page).flatMap(({ about = [] }) => about);
  const stop = item.kind === 'ask' ? stopsOf(page, item).find((one) => one.condition === value) : undefined;
  const resumed = stepsOf(page).find(({ key }) => key === stop?.resumesAt);
  return [...(item.about ?? []), ...(resumed?.about ?? [])];
}

/** The names that the answer or tick under `key` is about. One that resumes at a step is also about what that step is. */
export function namesAbout(page: Outline, key: string, value?: string): readonly string[] {
  if (key === 'type') return ['guest'];
  const item = itemsOf(page).find((one) => one.key === key);
  if (!item) return [];
  const isAboutCluster = item.kind === 'ask' && questionOfProbe(page, item)?.isShared;
  return [...new Set([...(isAboutCluster ? [] : (page.about ?? [])), ...ownNames(page, item, value)])];
}

/** The subject of a whole page. A conflict with another field does not change what a name stands for. */
export function subjectIn(rules: NameRules, typedIn: (name: string) => Typed | undefined): Subject {
  return Object.fromEntries(
    Object.entries(rules).map(([name, { kind, format }]) => {
      const { value = '', at = UNTOUCHED } = typedIn(name) ?? {};
      return [name, readName(format ?? kind, value).value ?? at];
    }),
  );
}

export const partOf = (subject: Subject | undefined, names: readonly string[]): Subject =>
  Object.fromEntries(names.map((name) => [name, subject?.[name] ?? UNTOUCHED]));

export const isSame = (a: Subject | undefined, b: Subject, names: readonly string[]): boolean =>
  names.every((name) => (a?.[name] ?? UNTOUCHED) === (b[name] ?? UNTOUCHED));

/** The keys of the steps about a name that have a safeguard. */
export const guardedStepsAbout = (page: Outline, name: string): readonly string[] =>
  stepsOf(page)
    .filter(({ key, about }) => about?.includes(name) && probesOf(page).some(({ guards }) => guards === key))
    .map(({ key }) => key);
