/**
 * Handles failed downloads of islands, page scripts and style sheets with the same message and retry as dynamic
 * imports.
 */

import { RETRY_EVENT } from '#widgets/ui/frame/download-notice.ts';
import { importWithRetry, isDownloadError } from '#widgets/ui/frame/import-with-retry.ts';

const downloadScript = (url: string) =>
  importWithRetry(() => import(/* @vite-ignore */ new URL(url, location.href).href));

async function restartIsland(island: Element): Promise<void> {
  const urls = ['component-url', 'renderer-url'].flatMap((name) => island.getAttribute(name) ?? []);
  await Promise.all(urls.map(downloadScript));
  // An island starts whenever it is put into the page.
  island.parentNode?.insertBefore(island, island.nextSibling);
}

function onHydrationError(event: Event): void {
  if (!(event instanceof CustomEvent && event.target instanceof Element)) return;
  if (!isDownloadError(event.detail.error)) return;
  event.preventDefault();
  void restartIsland(event.target);
}

/** Reloads a failed style sheet on the next retry, because Vite requests a lazy module's style sheet only once. */
function onResourceError({ target }: Event): void {
  if (!(target instanceof HTMLLinkElement) || target.rel !== 'stylesheet') return;
  addEventListener(RETRY_EVENT, () => target.replaceWith(target.cloneNode()), { once: true });
}

export function recoverFailedScripts(): void {
  addEventListener('astro:hydration-error', onHydrationError);
  addEventListener('error', onResourceError, { capture: true });
  // The scripts' error events may have fired already. Importing a script that has run does nothing.
  for (const script of document.querySelectorAll<HTMLScriptElement>('script[type=module][src]')) {
    void downloadScript(script.src);
  }
}
