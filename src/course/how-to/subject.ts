/**
 * Determines the subject of an answer or ticked step in a how-to guide: the guest, node, pool or disk that the reader
 * had entered in the guide's name fields. An answer is valid only for its subject. A probe is a guide's question.
 */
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

/** The value of each name field. An invalid one has a number that changes with each edit, making it a new subject. */
export type Subject = Readonly<Record<string, string | number>>;

/** The number for a field that has never been edited. */
const UNTOUCHED = 0;

/** A field's text, and a number that grows with each edit. */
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

/** The name fields on which the answer or tick under `key` depends, including those of a step that it resumes at. */
export function namesAbout(page: Outline, key: string, value?: string): readonly string[] {
  if (key === 'type') return ['guest'];
  const item = itemsOf(page).find((one) => one.key === key);
  if (!item) return [];
  const isAboutCluster = item.kind === 'ask' && questionOfProbe(page, item)?.isShared;
  return [...new Set([...(isAboutCluster ? [] : (page.about ?? [])), ...ownNames(page, item, value)])];
}

/** Reads all name fields of a page. A name counts even if it conflicts with another field. */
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

/** The keys of the steps that depend on this name field and are safeguarded by a probe. */
export const guardedStepsAbout = (page: Outline, name: string): readonly string[] =>
  stepsOf(page)
    .filter(({ key, about }) => about?.includes(name) && probesOf(page).some(({ guards }) => guards === key))
    .map(({ key }) => key);
