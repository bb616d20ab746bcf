/** Downloads a page into the browser's cache, without running it. */

const requested = new Set<string>();

/** Uses `fetch`, because Safari ignores `<link rel="prefetch">`. */
const fetchText = async (url: URL): Promise<string> => (await fetch(url, { priority: 'low' })).text();

async function download(url: URL, withFiles: boolean): Promise<void> {
  const html = await fetchText(url);
  if (!withFiles) return;
  const page = new DOMParser().parseFromString(html, 'text/html');
  const scripts = page.querySelector<HTMLTemplateElement>('#page-scripts')?.content.children ?? [];
  // Fetch sequentially, to leave connections free for the reader's own requests.
  for (const link of [...page.querySelectorAll('link[rel=stylesheet]'), ...scripts])
    await fetchText(new URL(link.getAttribute('href') ?? '', url));
}

/** Prefetches the page at `path` once. `withFiles` adds its styles and a workbench's scripts. */
export function prefetch(path: string, withFiles: boolean): void {
  // An LMS serves only files, and a link that a script has made names a folder until it is clicked.
  const file = 'quorateRoot' in window ? path.replace(/\/$/, '/index.html') : path;
  if (requested.has(file)) return;
  requested.add(file);
  // Ignore failures here. The page itself reports any file that still cannot be loaded.
  download(new URL(file, location.href), withFiles).catch(() => undefined);
}
