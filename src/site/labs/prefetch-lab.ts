/** Puts a lab's page and what it preloads into the browser's cache when the reader has come to its card. */
import { isDataSaverOn } from '../../widgets/ui/browser/data-saver.ts';

const FILES = 'link[rel=modulepreload], link[rel=stylesheet]';

/** Safari ignores `<link rel="prefetch">`, but every browser caches what `fetch` has read. */
const fetchText = async (url: URL) => (await fetch(url, { priority: 'low' })).text();

async function prefetch(address: string): Promise<void> {
  const url = new URL(address);
  const page = new DOMParser().parseFromString(await fetchText(url), 'text/html');
  // Fetch sequentially, to leave connections free for the reader's own requests.
  for (const link of page.querySelectorAll(FILES))
    await fetchText(new URL(link.getAttribute('href') ?? '', url));
}

export function prefetchLabs(): void {
  if (isDataSaverOn()) return;
  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      if (!isIntersecting || !(target instanceof HTMLAnchorElement)) continue;
      observer.unobserve(target);
      // The lab's page reports a file that really cannot be loaded.
      prefetch(target.href).catch(() => undefined);
    }
  });
  for (const link of document.querySelectorAll('a[data-lab]')) observer.observe(link);
}
