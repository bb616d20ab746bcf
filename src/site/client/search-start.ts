/** Loads the search module when the user types the first letter. */
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';

export function loadSearchOnInput(): void {
  const host = document.querySelector<HTMLElement>('quorate-search');
  const field = host?.querySelector('input');
  if (!host || !field) return;
  const start = async () =>
    (await importWithRetry(() => import('./search-results.ts'))).handleSearchInput(host, field);
  if (field.value === '') field.addEventListener('input', start, { once: true });
  else void start();
}
