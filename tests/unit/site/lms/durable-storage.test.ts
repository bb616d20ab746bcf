import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { clearProgress, readEntry, readSection, withEntry } from '#course/progress/saved-progress.ts';
import type { Items } from '#site/lms/database.ts';
import { DurableStorage } from '#site/lms/durable-storage.ts';
import { learnerScope, scopedStorage } from '#site/lms/learner-storage.ts';
import { migrateOldKeys } from '#site/lms/old-keys.ts';
import { fakeStorage } from './fake-storage.ts';
import { read } from './test-lms.ts';

const PREFIX = 'quorate.lms "a" ';
const RECORD = `${PREFIX}quorate.record quorate-de/`;
const DECKS = `${PREFIX}quorate.presenter.decks`;
const SETTING = `${PREFIX}quorate-terminal`;

const recordText = (...ids) => formatProgress(read(...ids));
const lessonsIn = (text) => [...readSection(parseProgress(text).record, 'lessons').keys()].sort();
const settle = () => vi.advanceTimersByTimeAsync(0);

function browser(entries = {}) {
  const local = fakeStorage(entries);
  const copies = new Map<string, string | null>();
  const database = {
    /** Each request waits for this, and fails if it does. */
    answer: () => Promise.resolve(),
    read: () => database.answer().then((): Items => new Map(copies)),
    write: (items: Items) => database.answer().then(() => [...items].map((item) => copies.set(...item))),
  };
  const launch = async () => {
    const storage = new DurableStorage(local, database, PREFIX);
    await vi.runAllTimersAsync();
    await storage.ready;
    return storage;
  };
  /** Moodle clears `localStorage` at each login. */
  const logInAndLaunch = async () => {
    await settle();
    local.clear();
    return launch();
  };
  return { local, copies, database, launch, logInAndLaunch };
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

it("restores all of the learner's entries after a login, except deleted ones", async () => {
  const { local, launch, logInAndLaunch } = browser();
  const first = await launch();
  const entries = { [RECORD]: recordText('L1.1'), [DECKS]: '["x"]', [`${DECKS} x`]: 'deck' };
  for (const entry of Object.entries({ ...entries, [SETTING]: 'plain' })) first.setItem(...entry);
  first.removeItem(SETTING);
  const next = await logInAndLaunch();
  expect(Object.fromEntries(local.items)).toEqual(entries);
  expect([next.getItem(SETTING), next.isCopied, next.isFailing]).toEqual([null, true, false]);
});

it("takes over what earlier packages stored, but not another learner's or Moodle's entries", async () => {
  const own = { [RECORD]: recordText('L1.1'), [`${PREFIX}quorate.record other-en/`]: recordText('L1.2') };
  const { local, launch, logInAndLaunch } = browser({ ...own, 'quorate.lms "ab" key': 'x', jsrev: '1' });
  await launch();
  expect(local.length).toBe(4);
  await logInAndLaunch();
  expect(Object.fromEntries(local.items)).toEqual(own);
});

it('merges the copy with what an earlier package has started from scratch', async () => {
  const { local, launch } = browser({ [RECORD]: recordText('L1.1'), [DECKS]: '["x"]', [SETTING]: 'plain' });
  await launch();
  local.setItem(RECORD, recordText('L1.2'));
  local.setItem(DECKS, '["y"]');
  local.setItem(SETTING, 'rich');
  const next = await launch();
  expect(lessonsIn(next.getItem(RECORD))).toEqual(['L1.1', 'L1.2']);
  expect([next.getItem(DECKS), next.getItem(SETTING)]).toEqual(['["x","y"]', 'rich']);
});

it("keeps the copy's better results, and the entry's deletions and later work", async () => {
  const recordAt = (at, step, run, bet) =>
    [
      ['practice', 'skill/quorum', { step }],
      ['runs', 'page:sandbox sandbox', run],
      ['bet', 'bet', 'first'],
      ['bet', 'bet', bet],
    ].reduce((record, entry) => withEntry(record, ...entry, at), read());
  const { copies, launch } = browser({ [RECORD]: formatProgress(recordAt(9, 1, { marks: 'a' })) });
  copies.set(RECORD, formatProgress(recordAt(1, 6, { marks: 'a~b' }, 'second')));
  const { record } = parseProgress((await launch()).getItem(RECORD));
  expect(readEntry(record, 'practice', 'skill/quorum')).toEqual({ step: 6 });
  expect(readEntry(record, 'runs', 'page:sandbox sandbox')).toEqual({ marks: 'a' });
  expect(readEntry(record, 'bet', 'bet')).toBeUndefined();
});

it('does not replace a readable copy with a damaged record', async () => {
  const { copies, launch } = browser({ [RECORD]: recordText('L1.2').slice(0, -9) });
  copies.set(RECORD, recordText('L1.1'));
  expect([(await launch()).getItem(RECORD), copies.get(RECORD)].map(lessonsIn)).toEqual([['L1.1'], ['L1.1']]);
});

it("does not replace the copy of a later version's record", async () => {
  const newer = '{"format":"quorate-record","version":2}';
  const { copies, launch } = browser({ [RECORD]: recordText('L1.1') });
  copies.set(RECORD, newer);
  expect([(await launch()).getItem(RECORD), copies.get(RECORD)]).toEqual([newer, newer]);
});

it('keeps a reset of the progress that did not reach the database before the page closed', async () => {
  const { database, launch, logInAndLaunch } = browser({ [RECORD]: recordText('L1.1') });
  const first = await launch();
  database.answer = () => new Promise(() => {});
  first.setItem(RECORD, formatProgress(clearProgress(read('L1.1'), 10)));
  database.answer = () => Promise.resolve();
  await launch();
  expect(lessonsIn((await logInAndLaunch()).getItem(RECORD))).toEqual([]);
});

it('does not migrate a record of 0.2.0 again after the progress was reset', async () => {
  const scope = learnerScope('a', 'quorate-de', '/p/');
  const { launch, logInAndLaunch } = browser({ [`${PREFIX}quorate.record /p/`]: recordText('L1.1') });
  const first = await launch();
  migrateOldKeys(first, undefined, scope, '');
  expect(lessonsIn(first.getItem(RECORD))).toEqual(['L1.1']);
  scopedStorage(first, scope).setItem('quorate.record /p/', formatProgress(clearProgress(read('L1.1'), 10)));
  const next = await logInAndLaunch();
  migrateOldKeys(next, undefined, scope, '');
  expect(lessonsIn(next.getItem(RECORD))).toEqual([]);
});

it("follows another tab's changes, and puts them back when a third tab clears the storage", async () => {
  const { local, launch } = browser({ [SETTING]: 'plain', [DECKS]: '[]' });
  const [one, other] = [await launch(), await launch()];
  other.setItem(SETTING, 'rich');
  other.removeItem(DECKS);
  one.onStorageEvent({ key: SETTING, newValue: 'rich' });
  one.onStorageEvent({ key: DECKS, newValue: null });
  one.onStorageEvent({ key: 'quorate.lms "b" key', newValue: 'x' });
  local.clear();
  expect([one.getItem(SETTING), one.getItem(DECKS)]).toEqual(['rich', null]);
  one.onStorageEvent({ key: null, newValue: null });
  expect(Object.fromEntries(local.items)).toEqual({ [SETTING]: 'rich' });
});

it('reads the copy even if localStorage has no space for it', async () => {
  const { local, launch, logInAndLaunch } = browser({ [SETTING]: 'plain' });
  await launch();
  local.quota = 0;
  expect((await logInAndLaunch()).getItem(SETTING)).toBe('plain');
});

describe('a database that', () => {
  it('is blocked is reported, and leaves localStorage working', async () => {
    const { local, database, launch } = browser();
    database.answer = () => Promise.reject(new Error('Denied'));
    const storage = await launch();
    storage.setItem(SETTING, 'plain');
    await settle();
    expect([storage.isFailing, storage.isCopied, local.getItem(SETTING)]).toEqual([true, false, 'plain']);
  });

  it('answers late is not overwritten, but merged with the work done meanwhile', async () => {
    const { copies, database, launch, logInAndLaunch } = browser({
      [RECORD]: recordText('L1.1'),
      [SETTING]: 'plain',
    });
    await launch();
    const { promise, resolve } = Promise.withResolvers<void>();
    database.answer = () => promise;
    const storage = await logInAndLaunch();
    expect(storage.isFailing).toBe(true);
    storage.setItem(RECORD, recordText('L1.2'));
    storage.removeItem(SETTING);
    resolve();
    await settle();
    expect(lessonsIn(copies.get(RECORD))).toEqual(['L1.1', 'L1.2']);
    expect([storage.getItem(SETTING), storage.isFailing, storage.isCopied]).toEqual([null, false, true]);
  });

  it.each([
    ['is full', () => Promise.reject(new Error('Full'))],
    ['hangs', () => new Promise<void>(() => {})],
  ])('%s is reported, and gets the missing entries with the next write', async (_name, answer) => {
    const { database, launch, logInAndLaunch } = browser();
    const storage = await launch();
    database.answer = answer;
    storage.setItem(SETTING, 'plain');
    await vi.runAllTimersAsync();
    expect([storage.isFailing, storage.isCopied]).toEqual([true, false]);
    database.answer = () => Promise.resolve();
    storage.setItem(DECKS, '[]');
    expect((await logInAndLaunch()).getItem(SETTING)).toBe('plain');
    expect(storage.isFailing).toBe(false);
  });
});
