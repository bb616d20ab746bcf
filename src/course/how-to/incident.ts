/**
 * An incident is what the reader has answered, ticked and entered in all guides. This module decides what of it counts in
 * one guide at a given time, and what an action changes. Each change is returned as the entries to store.
 */
import type { NameRules } from './names.ts';
import {
  type Check,
  carriedAnswer,
  checksOf,
  type Outline,
  passingAnswers,
  questionOfCheck,
  type Step,
  stepsOf,
  stopsOf,
} from './outline.ts';
import type { Answers } from './questions.ts';
import { readNames } from './read-names.ts';
import { guideState } from './state.ts';

/** Entries that have not been used for longer probably belong to another incident. */
const INCIDENT_MS = 12 * 3_600_000;
/** For so long, an answer about the cluster's state serves another guide, or as the safeguard of a step. */
const FRESH_MS = 3_600_000;

export interface Entry {
  /** Empty if the reader has taken it back. */
  readonly value: string;
  /** When it was given, and when its incident was last worked on. */
  readonly at: number;
  readonly usedAt: number;
  /** The guide in which it was given. */
  readonly from: string;
  /** The guest or disk for which it holds, if its check or step is `about` one and the reader has named it. */
  readonly about?: string | undefined;
}

/** By `GUIDE/KEY`, or by the shared key of a name. */
export type Entries = Readonly<Record<string, Entry>>;

export interface IncidentPage extends Outline {
  readonly id: string;
  readonly rules: NameRules;
  /** For each name that carries over to other guides, the key that they have in common. */
  readonly sharedKeys: Readonly<Record<string, string>>;
  /** Only the entries of an incident are set aside. Those of a plan, or of a page without checks, are not. */
  readonly keeps: 'incident' | 'plan' | 'names';
}

export interface View {
  /** The names, answers and ticks that count, by their keys. */
  readonly values: Answers;
  /** The entries behind them. */
  readonly entries: Entries;
  /** This page's entries that count only if the reader continues. */
  readonly setAside: Entries;
  /** The safeguards whose answers may no longer be true. */
  readonly askedAgain: readonly string[];
}

export const storageKey = (page: IncidentPage, key: string): string =>
  page.sharedKeys[key] ?? `${page.id}/${key}`;

export const namesOf = (page: IncidentPage): readonly string[] => [...Object.keys(page.rules), 'type'];

export const itemsOf = (page: Outline): readonly (Check | Step)[] => [...checksOf(page), ...stepsOf(page)];

/** The name for which an answer or tick holds. An answer that resumes at a step holds for what that step is about. */
export function subjectOf(page: Outline, item: Check | Step, value: string | undefined): string {
  if (item.about || item.kind === 'step') return item.about ?? '';
  const { resumesAt } = stopsOf(page, item).find(({ condition }) => condition === value) ?? {};
  return stepsOf(page).find(({ key }) => key === resumesAt)?.about ?? '';
}

const valuesOf = (entries: Entries): Answers =>
  Object.fromEntries(Object.entries(entries).map(([key, { value }]) => [key, value]));

const isInUse = (page: IncidentPage, entry: Entry, now: number): boolean =>
  page.keeps !== 'incident' || now - entry.usedAt <= INCIDENT_MS;

/** The latest answer from another guide that passes the check. A safeguard takes none. */
function carriedEntry(page: IncidentPage, check: Check, inUse: Entries, now: number): Entry | undefined {
  if (check.guards) return undefined;
  const taken = (check.from ?? []).flatMap((source) => {
    const entry = inUse[`${source.guide}/check:${source.check}`] ?? inUse[`${source.guide}/${source.check}`];
    const value = entry && now - entry.at <= FRESH_MS && carriedAnswer(page, check, source, entry.value);
    return entry && value ? { ...entry, value } : [];
  });
  const shared = Object.entries(questionOfCheck(page, check)?.isShared ? inUse : {})
    .filter(
      ([key, { value }]) => key.endsWith(`/${check.key}`) && passingAnswers(page, check).includes(value),
    )
    .map(([, entry]) => entry);
  return [...taken, ...shared].toSorted((a, b) => b.at - a.at)[0];
}

function entryOf(page: IncidentPage, item: Check | Step, inUse: Entries, now: number): Entry | undefined {
  const own = inUse[storageKey(page, item.key)];
  if (item.kind === 'step' || (own && passingAnswers(page, item).includes(own.value))) return own;
  const carried = carriedEntry(page, item, inUse, now);
  return carried && (!own || carried.at > own.at) ? carried : own;
}

export function viewOf(page: IncidentPage, stored: Entries, now: number): View {
  const inUse = Object.fromEntries(Object.entries(stored).filter(([, entry]) => isInUse(page, entry, now)));
  const entries: Record<string, Entry> = {};
  for (const name of namesOf(page)) {
    const entry = inUse[storageKey(page, name)];
    if (entry?.value) entries[name] = entry;
  }
  const names = readNames(page.rules, valuesOf(entries));
  const isAboutAnother = (entry: Entry | undefined, name: string) =>
    entry?.about && entry.about !== (names.get(name)?.value ?? entry.about);
  if (isAboutAnother(entries.type, 'guest')) delete entries.type;
  for (const item of itemsOf(page)) {
    const entry = entryOf(page, item, inUse, now);
    if (entry?.value && !isAboutAnother(entry, subjectOf(page, item, entry.value))) entries[item.key] = entry;
  }
  const { parts } = guideState(page, valuesOf(entries));
  // A step of another guide may have changed the cluster.
  const ticksElsewhere = Object.entries(inUse).flatMap(([key, { value, from, at }]) =>
    key.includes('/step:') && value && from !== page.id ? at : [],
  );
  const staleBefore = Math.max(now - FRESH_MS, ...ticksElsewhere);
  const askedAgain = checksOf(page)
    .filter(({ key, guards = '' }) => parts.get(key) === 'done' && parts.get(guards) === 'open')
    .filter(({ key }) => (entries[key]?.at ?? now) < staleBefore)
    .map(({ key }) => key);
  for (const key of askedAgain) delete entries[key];
  const setAside = [...namesOf(page), ...itemsOf(page).map(({ key }) => key)].flatMap((key) => {
    const entry = stored[storageKey(page, key)];
    return entry?.value && !isInUse(page, entry, now) ? [[key, entry] as const] : [];
  });
  return { values: valuesOf(entries), entries, setAside: Object.fromEntries(setAside), askedAgain };
}

/** `seenAt` is the time for which the page shows the incident, so that nothing is set aside under the reader's hands. */
export interface Clock {
  readonly seenAt: number;
  readonly now: number;
}

/** Sets names, answers or ticks. What is in use stays so for another twelve hours, and what is set aside stays aside. */
export function withValues(
  page: IncidentPage,
  stored: Entries,
  values: Answers,
  { seenAt, now }: Clock,
): Entries {
  const changed: Record<string, Entry> = {};
  for (const [key, entry] of Object.entries(stored))
    if (isInUse(page, entry, seenAt)) changed[key] = { ...entry, usedAt: now };
  for (const [own, value] of Object.entries(values)) {
    const key = storageKey(page, own);
    // A later entry must win even if the clock has been set back.
    changed[key] = { value, at: Math.max(now, (stored[key]?.at ?? 0) + 1), usedAt: now, from: page.id };
  }
  return changed;
}

/**
 * Once the reader acts in a guide, the answers from other guides become its own, so that they do not vanish halfway.
 * Each answer and tick about a guest or disk is tied to the one that is named now, and so is the guest's type.
 */
export function withProgressFixed(page: IncidentPage, stored: Entries, { seenAt }: Clock): Entries {
  const { values, entries } = viewOf(page, stored, seenAt);
  const names = readNames(page.rules, values);
  const subjects = itemsOf(page).map((item) => ({
    key: item.key,
    about: subjectOf(page, item, values[item.key]),
  }));
  return Object.fromEntries(
    [...subjects, { key: 'type', about: 'guest' }].flatMap(({ key, about }) => {
      const entry = entries[key];
      return entry
        ? [[storageKey(page, key), { ...entry, about: entry.about ?? names.get(about)?.value }]]
        : [];
    }),
  );
}

/** Takes up again the incident that this page has set aside, in all guides. Its entries were last used together. */
export function withContinued(page: IncidentPage, stored: Entries, { seenAt, now }: Clock): Entries {
  const times = Object.values(viewOf(page, stored, seenAt).setAside).map(({ usedAt }) => usedAt);
  const continued = Object.entries(stored).filter(([, { usedAt }]) => times.includes(usedAt));
  return Object.fromEntries(continued.map(([key, entry]) => [key, { ...entry, usedAt: now }]));
}

/** Brings back what was stored `before`, wherever it has been changed or deleted since. */
export function withRestored(before: Entries, stored: Entries): Entries {
  const changed = Object.entries(before).filter(([key, { value }]) => stored[key]?.value !== value);
  return Object.fromEntries(
    changed.map(([key, entry]) => [key, { ...entry, at: Math.max(entry.at, (stored[key]?.at ?? 0) + 1) }]),
  );
}
