/**
 * Migrates the entries that earlier releases stored, when `NameForm` opens a page. Up to 1.0.1, these were URL-encoded
 * values for each page, and those that the guides shared. The entries of 1.1.0 lack a subject.
 */
import {
  answerKeysOf,
  type Entries,
  type Entry,
  entriesInUse,
  namesOf,
  storageKey,
  subjectOf,
} from '../../course/how-to/incident.ts';
import { withoutFutureTimes } from '../../course/how-to/incident-changes.ts';
import { itemsOf, probesOf, questionOfProbe } from '../../course/how-to/outline.ts';
import { namesAbout, partOf } from '../../course/how-to/subject.ts';
import {
  readSessionStorage,
  readStorage,
  removeStorage,
  writeSessionStorage,
} from '../../widgets/ui/browser/web-storage.ts';
import type { FormSetup } from './fields.ts';
import type { EntryStore } from './store.ts';

const tabKey = (path: string): string => `quorate-kept ${path} names`;
const folderOf = (path: string): string => path.replace(/[^/]+\/(index\.html)?$/, '');

function entriesFrom(setup: FormSetup, path: string, own: URLSearchParams, now: number): Entries {
  // Single answers had no time, so none is asked again for its age. The page's time decides whether they are set aside.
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

/** Whether the entry came from another guide, although its probe takes no answer from there. */
function isDerived(setup: FormSetup, key: string, { from }: Entry): boolean {
  const probe = probesOf(setup).find((one) => one.key === key);
  return (
    from !== setup.id &&
    probe !== undefined &&
    !probe.from?.length &&
    !questionOfProbe(setup, probe)?.isShared
  );
}

/**
 * An entry without a subject belongs to the page's names, except those that another guide has entered since.
 * In 1.1.0, `about` held the value of one of them.
 */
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

/** What is stored in today's format comes first. The earlier entries are removed once their successors are safe. */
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

/** Otherwise the guides that the reader has not opened since would bring a deleted incident back. */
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
