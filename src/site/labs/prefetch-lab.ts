/** Prefetches a lab's page, scripts and styles when the link to it scrolls into view. */
import { isDataSaverOn } from '../../widgets/ui/browser/data-saver.ts';

/** Downloads a file into the cache. It uses `fetch`, because Safari ignores `<link rel="prefetch">`. */
const fetchText = async (url: URL) => (await fetch(url, { priority: 'low' })).text();

async function prefetch(href: string): Promise<void> {
  const url = new URL(href);
  const page = new DOMParser().parseFromString(await fetchText(url), 'text/html');
  const scripts = page.querySelector<HTMLTemplateElement>('#page-scripts')?.content.children ?? [];
  // Fetch sequentially, to leave connections free for the reader's own requests.
  for (const link of [...page.querySelectorAll('link[rel=stylesheet]'), ...scripts])
    await fetchText(new URL(link.getAttribute('href') ?? '', url));
}

export function prefetchLabs(): void {
  if (isDataSaverOn()) return;
  const observer = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
      if (!isIntersecting || !(target instanceof HTMLAnchorElement)) continue;
      observer.unobserve(target);
      // Ignore failures here. The lab's page reports any file that still cannot be loaded.
      prefetch(target.href).catch(() => undefined);
    }
  });
  for (const link of document.querySelectorAll('a[data-lab]')) observer.observe(link);
}
