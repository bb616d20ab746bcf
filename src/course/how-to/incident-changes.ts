/** What the reader's actions change in an incident. Each change is returned as the entries to store. */
import {
  answerKeysOf,
  type Entries,
  type Entry,
  entriesInUse,
  givenAt,
  type IncidentPage,
  storageKey,
  subjectOf,
  UNKNOWN_TIME,
  type View,
  viewOf,
} from './incident.ts';
import type { Answers } from './questions.ts';
import { guideState } from './state.ts';
import { guardedStepsAbout, namesAbout, partOf } from './subject.ts';

/** A clock that is synchronised can step back a little. */
const CLOCK_STEP_MS = 5000;

/** `seenAt` is the time for which the page shows the incident, so that nothing is set aside under the reader's hands. */
export interface Clock {
  readonly seenAt: number;
  readonly now: number;
}

/** A time in the future says nothing about an entry's age, also when the clock reaches it later. */
export function withoutFutureTimes(stored: Entries, now: number): Entries {
  const isFuture = (time: number): boolean => time > now + CLOCK_STEP_MS;
  const changed: Record<string, Entry> = {};
  for (const [key, entry] of Object.entries(stored)) {
    if (isFuture(entry.usedAt)) changed[key] = { ...entry, givenAt: UNKNOWN_TIME, usedAt: UNKNOWN_TIME };
    else if (isFuture(givenAt(entry))) changed[key] = { ...entry, givenAt: UNKNOWN_TIME };
  }
  return changed;
}

/** Stores the answers and ticks among `entries`, which have the page's keys, as given for what the page names now. */
export function withSubjects(page: IncidentPage, stored: Entries, entries: Entries, clock: Clock): Entries {
  const current = subjectOf(page, entriesInUse(page, stored, clock.seenAt));
  return Object.fromEntries(
    answerKeysOf(page).flatMap((own) => {
      const [entry, key] = [entries[own], storageKey(page, own)];
      if (!entry) return [];
      const subject = partOf(current, namesAbout(page, own, entry.value));
      const at = Math.max(entry.at, stored[key]?.at ?? 0);
      return [[key, { ...entry, at, givenAt: givenAt(entry), usedAt: clock.now, subject }]];
    }),
  );
}

/** Sets names, answers or ticks. What is in use stays so for another twelve hours, and what is set aside stays aside. */
export function withValues(page: IncidentPage, stored: Entries, values: Answers, clock: Clock): Entries {
  const { seenAt, now } = clock;
  const changed: Record<string, Entry> = {};
  for (const [key, entry] of Object.entries(entriesInUse(page, stored, seenAt)))
    changed[key] = { ...entry, usedAt: now };
  // A later entry must win even if the clock has been set back.
  const at = Math.max(now, ...Object.values(stored).map((entry) => entry.at + 1));
  const given: Record<string, Entry> = {};
  for (const [key, value] of Object.entries(values)) {
    given[key] = { value, at, givenAt: now, usedAt: now, from: page.id };
    changed[storageKey(page, key)] = given[key];
  }
  return { ...changed, ...withSubjects(page, changed, given, clock) };
}

/**
 * A field often stands below the probes, so the first name that is typed into it says what they were answered for.
 * Once the guarded steps are done without a name, it is more likely that of the next guest or disk.
 */
export function awaitsName(page: IncidentPage, { subject, values }: View, name: string): boolean {
  if (typeof subject[name] !== 'number') return false;
  const { parts } = guideState(page, values);
  const states = guardedStepsAbout(page, name).map((key) => parts.get(key));
  return states.includes('open') || !states.includes('done');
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
    changed.map(([key, entry]) => [
      key,
      { ...entry, givenAt: givenAt(entry), at: Math.max(entry.at, (stored[key]?.at ?? 0) + 1) },
    ]),
  );
}
