import { describe, expect, it } from 'vitest';
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, readSection, withEntry } from '#course/progress/saved-progress.ts';
import { summarize } from '#course/progress/summary.ts';
import { learnerScope, scopedStorage } from '#site/lms/learner-storage.ts';
import { migrateOldKeys } from '#site/lms/old-keys.ts';
import { PROBE_KEY } from '#widgets/ui/progress/storage-space.ts';
import { fakeStorage } from './fake-storage.ts';

const moodle = (activity, upload) => `/pluginfile.php/${activity}/mod_scorm/content/${upload}/`;
const recordWith = (id) =>
  withEntry(withEntry(EMPTY_PROGRESS, 'lessons', id, true, 1), 'cards', id, { due: 5 }, 1);
const oldRecord = (root, id, learner = 'a') => ({
  [`quorate.lms "${learner}" quorate.record ${root}`]: formatProgress(recordWith(id)),
});

/** Launches a package, and returns the flash cards in its record, which only the browser holds. */
function launch(local, root, { learner = 'a', id = 'quorate-de', suspendData = '', session } = {}) {
  const scope = learnerScope(learner, id, root);
  migrateOldKeys(local, session, scope, suspendData);
  const parsed = parseProgress(scopedStorage(local, scope).getItem(`quorate.record ${root}`) ?? '');
  return parsed.kind === 'found' ? [...readSection(parsed.record, 'cards').keys()] : [];
}

it('keeps the record across uploads, and apart for other packages and learners', () => {
  const local = fakeStorage();
  const first = scopedStorage(local, learnerScope('a', 'quorate-de', '/one/'));
  first.setItem('quorate.record /one/', formatProgress(recordWith('x')));
  expect([...local.items.keys()]).toEqual(['quorate.lms "a" quorate.record quorate-de/']);
  expect(launch(local, '/two/')).toEqual(['x']);
  expect(launch(local, '/one/', { id: 'quorate-en' })).toEqual([]);
  expect(launch(local, '/one/', { learner: 'b' })).toEqual([]);
});

it('keeps a value in memory while storage is full, and stores it once there is space', () => {
  const local = fakeStorage({}, 0);
  const storage = scopedStorage(local, learnerScope('a', 'quorate-de', '/'));
  storage.setItem('key', 'new');
  expect([storage.getItem('key'), storage.hasUnsaved('key')]).toEqual(['new', true]);
  for (const key of [PROBE_KEY, 'quorate.presenter.deck']) expect(() => storage.setItem(key, '')).toThrow();
  local.quota = 1000;
  storage.setItem('other', '');
  expect([local.getItem('quorate.lms "a" key'), storage.hasUnsaved('')]).toEqual(['new', false]);
});

describe('keys that contain the path', () => {
  it('are merged from every upload of the same Moodle activity, and from no other', () => {
    const others = { ...oldRecord(moodle(8, 1), 'other activity'), ...oldRecord(moodle(7, 1), 'b', 'b') };
    const local = fakeStorage({
      ...oldRecord(moodle(7, 1), 'x'),
      ...oldRecord(moodle(7, 2), 'y'),
      ...others,
    });
    expect(launch(local, moodle(7, 3))).toEqual(['x', 'y']);
    expect(launch(local, moodle(7, 4))).toEqual(['x', 'y']);
    expect([...local.items.keys()]).toEqual([
      ...Object.keys(others),
      'quorate.lms "a" quorate.record quorate-de/',
    ]);
  });

  it('are merged from every revision of a linked manifest, unless this package has taken them before', () => {
    const linked = (activity, revision) => moodle(activity, revision).replace('content', 'imsmanifest');
    const local = fakeStorage({
      ...oldRecord(linked(7, 1), 'deleted since'),
      [`quorate.lms "a" quorate.copied "${linked(7, 1)}"`]: 'quorate-de',
      ...oldRecord(linked(7, 2), 'x'),
      ...oldRecord(linked(8, 2), 'other activity'),
    });
    expect(launch(local, linked(7, 3))).toEqual(['x']);
  });

  it('do not overwrite a damaged record, which the store has yet to back up', () => {
    const entries = {
      ...oldRecord(moodle(7, 1), 'x'),
      'quorate.lms "a" quorate.record quorate-de/': '{"form',
    };
    const local = fakeStorage(entries);
    launch(local, moodle(7, 2));
    expect(Object.fromEntries(local.items)).toEqual(entries);
  });

  it('are recognised elsewhere by the suspend data', () => {
    const local = fakeStorage({ ...oldRecord('/p/1/', 'x'), ...oldRecord('/p/2/', 'y') });
    const suspendData = summarize(recordWith('y'));
    expect(launch(local, '/p/3/', { suspendData })).toEqual(['y']);
    expect(launch(local, '/p/3/', { suspendData })).toEqual(['y']);
    expect(launch(local, '/p/4/', { id: 'quorate-en', suspendData: '{}' })).toEqual(['x']);
  });

  it('of unknown origin go to one package that the learner has begun, and remain for the one that wrote them', () => {
    const local = fakeStorage(oldRecord('/p/1/', 'x'));
    expect(launch(local, '/p/9/', { id: 'new-de' })).toEqual([]);
    expect(launch(local, '/p/2/', { suspendData: '{}' })).toEqual(['x']);
    expect(launch(local, '/p/3/', { id: 'other-de', suspendData: '{}' })).toEqual([]);
    expect(launch(local, '/p/1/', { id: 'quorate-en' })).toEqual(['x']);
  });

  it("are also migrated in session storage and for the backup, while settings and the user's deck keep their keys", () => {
    const [before, after] = [moodle(7, 1), moodle(7, 2)];
    const keys = (root) => [`quorate.unreadable quorate.record ${root}`, 'quorate.presenter.deck'];
    const stored = keys(before).map((key) => [`quorate.lms "a" ${key}`, 'kept']);
    const local = fakeStorage({ ...oldRecord(before, 'x'), ...Object.fromEntries(stored) });
    const session = fakeStorage({
      [`quorate.lms "a" quorate-kept ${before}sandbox/index.html sandbox`]: 'run',
    });
    launch(local, after, { session });
    const scope = learnerScope('a', 'quorate-de', after);
    expect(keys(after).map(scopedStorage(local, scope).getItem)).toEqual(['kept', 'kept']);
    expect(scopedStorage(session, scope).getItem(`quorate-kept ${after}sandbox/index.html sandbox`)).toBe(
      'run',
    );
  });

  it('are migrated even without space for a copy, and kept if the new key does not fit', () => {
    const old = oldRecord(moodle(7, 1), 'x');
    const size = Object.entries(old).flat().join('').length;
    expect(launch(fakeStorage(old, size), moodle(7, 2))).toEqual(['x']);
    const local = fakeStorage(old, size);
    expect(() => launch(local, moodle(7, 2), { id: 'long'.repeat(16) })).toThrow();
    expect(Object.fromEntries(local.items)).toEqual(old);
  });
});
