/** Runs page scripts on a stored learner record. They subscribe to it for as long as their page is open. */
import { onTestFinished, vi } from 'vitest';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

export const PROGRESS_KEY = 'quorate.record /';

/** Stores a record with these entries, each given as its section, its id and its value. */
export function storeRecord(entries: readonly (readonly unknown[])[]): void {
  const record = entries.reduce(
    (next, [section, id, value]) => withEntry(next, section, id, value, 1),
    EMPTY_PROGRESS,
  );
  localStorage.setItem(PROGRESS_KEY, formatProgress(record));
}

export function openPage(markup: string, ...scripts: readonly (() => void)[]): void {
  progressStore.setBackend(localBackend());
  const { mock } = vi.spyOn(progressStore, 'subscribe');
  document.body.innerHTML = markup;
  for (const script of scripts) script();
  const subscriptions = mock.results.map(({ value }) => value);
  onTestFinished(() => {
    for (const unsubscribe of subscriptions) unsubscribe();
    progressStore.setBackend(localBackend());
  });
}

/** A value as the content of an attribute in double quotes. */
export const asAttribute = (value: unknown) =>
  JSON.stringify(value).replaceAll('&', '&amp;').replaceAll('"', '&quot;');

export const find = (selector: string) => document.querySelector<HTMLElement>(selector);
