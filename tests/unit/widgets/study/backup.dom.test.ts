import { expect, it } from 'vitest';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, readEntry, withEntry } from '#course/progress/saved-progress.ts';
import { deleteAll, readImport } from '#widgets/study/progress/backup-actions.ts';

it('imports the export of a full storage', async () => {
  const name = '€'.repeat(5_200_000);
  const file = new File(
    [formatProgress(withEntry(EMPTY_PROGRESS, 'runs', 'a', { name }, 1))],
    'progress.json',
  );
  const { record } = await readImport([file], {});
  expect(readEntry(record, 'runs', 'a').name).toHaveLength(name.length);
});

it('refuses a file that is far larger than any export, without reading it', async () => {
  expect(await readImport([{ size: 100_000_001 }], {})).toEqual({ code: 'oversized', isError: true });
});

it('"Delete all" removes the entries and plans of the guides, and keeps preferences and decks', () => {
  const work = ['quorate-incident', 'quorate-guide-plan /how-to/a/', 'quorate-plan /how-to/b/'];
  const kept = ['quorate-release', 'quorate.presenter.decks'];
  for (const key of [...work, ...kept]) localStorage.setItem(key, 'x');
  sessionStorage.setItem('quorate-kept /how-to/a/ entries', 'x');
  expect(deleteAll()).toEqual({ code: 'deleted' });
  expect([...work, ...kept].filter((key) => localStorage.getItem(key))).toEqual(kept);
  expect(sessionStorage.getItem('quorate-kept /how-to/a/ entries')).toBeNull();
});
