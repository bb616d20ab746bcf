/**
 * `client:reached`, for islands with a large download. Unlike `client:visible`, it does not start an island that only
 * shows its top edge at the bottom of the window, until the reader scrolls to it, points at it or focuses it.
 */
import type { ClientDirective } from 'astro';
import { preload } from '../islands/preload-groups.ts';
import { loadTerminalStyles } from './terminal-styles.ts';

const reached: ClientDirective = (load, _options, island) => {
  const listeners = new AbortController();
  const terminal = island.querySelector('[data-terminal]');
  const addStyles = async (): Promise<void> => {
    await loadTerminalStyles();
    island.removeAttribute('data-unstyled');
  };
  // A terminal in a closed section has none of its styles yet.
  const fold = terminal?.closest('details');
  island.toggleAttribute('data-unstyled', Boolean(fold));
  fold?.addEventListener('toggle', addStyles);
  if (fold?.open) void addStyles();
  const start = async (): Promise<void> => {
    if (listeners.signal.aborted) return;
    listeners.abort();
    observer.disconnect();
    preload(island.firstElementChild?.id);
    const [hydrate] = await Promise.all([load(), terminal && addStyles()]);
    await hydrate();
  };
  const observer = new IntersectionObserver(
    (entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) void start();
    },
    { rootMargin: '0px 0px -25%' },
  );
  const observe = (): void => {
    if (!listeners.signal.aborted) for (const child of island.children) observer.observe(child);
  };
  observe();
  // `labs/choose-first-view.ts` may replace the children.
  new MutationObserver(observe).observe(island, { childList: true });
  for (const type of ['pointerover', 'focusin']) island.addEventListener(type, start, listeners);
};

export default reached;
