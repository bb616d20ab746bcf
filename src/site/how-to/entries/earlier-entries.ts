/** Migrates the names, answers and ticked steps that releases up to 1.1.0 stored in the browser for the how-to guides. */
import {
  answerKeysOf,
  type Entries,
  type Entry,
  entriesInUse,
  namesOf,
  storageKey,
  subjectOf,
} from '#course/how-to/incident.ts';
import { withoutFutureTimes } from '#course/how-to/incident-changes.ts';
import { itemsOf, probesOf, questionOfProbe } from '#course/how-to/outline.ts';
import { namesAbout, partOf } from '#course/how-to/subject.ts';
import {
  readSessionStorage,
  readStorage,
  removeStorage,
  writeSessionStorage,
} from '#widgets/ui/browser/web-storage.ts';
import type { FormSetup } from './fields.ts';
import type { EntryStore } from './store.ts';

const tabKey = (path: string): string => `quorate-kept ${path} names`;
const folderOf = (path: string): string => path.replace(/[^/]+\/(index\.html)?$/, '');

/** Converts the URL-encoded values that releases up to 1.0.1 stored, for this page (`own`) and shared among guides. */
function entriesFrom(setup: FormSetup, path: string, own: URLSearchParams, now: number): Entries {
  // Old answers have no time of their own, so they count as new. The page's time decides whether they have expired.
  const usedAt = Number(own.get('answered:at')) || now;
  const keys = [...namesOf(setup), ...itemsOf(setup).map(({ key }) => key)];
  const entries: Record<string, Entry> = {};
  const add = (key: string | undefined, value: string, from: string): void => {
    if (key && value && keys.includes(key))
      entries[storageKey(setup, key)] = { value, at: now, usedAt, from };
  };
  const shared = new URLSearchParams(
    setup.mode === 'names' ? '' : (readSessionStorage(tabKey(folderOf(path))) ?? ''),
  );
  for (const [key, value] of shared) {
    const source = shared.get(`${key} from`);
    const from = source === path ? setup.id : (source ?? '');
    // A name that the page shared only in an earlier release comes back if it was entered here.
    const former = source === path || !key.includes(':') ? key.split(':').at(-1) : undefined;
    add(keys.find((name) => setup.sharedKeys[name] === key) ?? setup.formerKeys[key] ?? former, value, from);
  }
  for (const [key, value] of own) add(key.includes(':') ? setup.formerKeys[key] : key, value, setup.id);
  return entries;
}

/** Whether the answer was copied from another guide, although its question (probe) no longer accepts such answers. */
function isDerived(setup: FormSetup, key: string, { from }: Entry): boolean {
  const probe = probesOf(setup).find((one) => one.key === key);
  return (
    from !== setup.id &&
    probe !== undefined &&
    !probe.from?.length &&
    !questionOfProbe(setup, probe)?.isShared
  );
}

/** Gives an old entry a subject, the guest or disk it applies to: the page's names, unless another guide changed them. */
function withSubject(
  setup: FormSetup,
  key: string,
  entry: Entry & { about?: string },
  names: Entries,
): Entry {
  const { about, ...kept } = entry;
  const current = subjectOf(setup, names);
  const own = namesAbout(setup, key, entry.value);
  const isForAnother = about !== undefined && !Object.values(current).includes(about);
  const known = own.filter((name) => {
    const typed = names[storageKey(setup, name)];
    return (
      !typed || [setup.id, entry.from].includes(typed.from) || typed.at <= entry.at || current[name] === about
    );
  });
  const subject = isForAnother
    ? Object.fromEntries(own.map((name) => [name, about]))
    : partOf(current, known);
  return { ...kept, value: isDerived(setup, key, entry) ? '' : entry.value, subject };
}

function withMissingSubjects(setup: FormSetup, stored: Entries, now: number): Entries {
  const inUse = entriesInUse(setup, stored, now);
  return Object.fromEntries(
    answerKeysOf(setup).flatMap((own) => {
      const key = storageKey(setup, own);
      const entry = stored[key];
      return entry && !entry.subject
        ? [[key, withSubject(setup, own, entry, inUse[key] ? inUse : stored)]]
        : [];
    }),
  );
}

/** Runs the migration. Entries in the current format win, and the old ones are removed once the new ones are saved. */
export function takeOverEarlier(store: EntryStore, setup: FormSetup, path: string): void {
  const remembered = readStorage(`quorate-plan ${path}`);
  const own = new URLSearchParams(remembered ?? readSessionStorage(tabKey(path)) ?? '');
  const now = Date.now();
  store.update(
    (stored) => ({ ...entriesFrom(setup, path, own, now), ...stored }),
    (stored) => withoutFutureTimes(stored, now),
    (stored) => withMissingSubjects(setup, stored, now),
  );
  if (remembered !== null && !store.hasConflictingPlan) store.remember(true);
  if (store.isUnsaved) return;
  if (store.isOnDevice) removeStorage(`quorate-plan ${path}`);
  writeSessionStorage(tabKey(path), undefined);
}

/** Deletes the old entries of all guides, which would otherwise restore a deleted incident when they are migrated. */
export function removeEarlier(path: string): void {
  const prefix = `quorate-kept ${folderOf(path)}`;
  writeSessionStorage(tabKey(folderOf(path)), undefined);
  try {
    for (const key of Object.keys(sessionStorage))
      if (key.startsWith(prefix) && key.endsWith(' names')) sessionStorage.removeItem(key);
  } catch {
    // If storage is blocked, there is nothing to remove.
  }
}
