/** What a figure does without an island: "Copy link", the way back from its widget, and its stills for print. */
import { announceNow, prepareLiveRegion } from '#widgets/ui/announce/announce.ts';
import { writeAnchor } from '#widgets/ui/frame/address.ts';
import { copyText } from '#widgets/ui/frame/copy-text.ts';

const MESSAGE_MS = 4000;

async function copyLink(figure: Element, button: HTMLElement): Promise<void> {
  prepareLiveRegion();
  // The game keeps its moves behind its anchor.
  const hash = location.hash.startsWith(`#${figure.id}?`) ? location.hash : `#${figure.id}`;
  const message = await copyText(location.origin + location.pathname + hash).then(
    () => button.dataset.copied,
    () => {
      writeAnchor(figure.id);
      return button.dataset.refused;
    },
  );
  button.dataset.message = message;
  announceNow(message ?? '');
  setTimeout(() => button.removeAttribute('data-message'), MESSAGE_MS);
}

/** While scripts run, the browser keeps a `<noscript>` as text, which spares it half of a figure's elements. */
function unpackStills(): void {
  for (const packed of document.querySelectorAll('.live-card > noscript'))
    packed.outerHTML = packed.textContent;
}

export function enableFigures(): void {
  addEventListener('beforeprint', unpackStills);
  matchMedia('print').addEventListener('change', unpackStills);
  for (const figure of document.querySelectorAll<HTMLElement>('.live-figure[id]')) {
    const button = figure.querySelector<HTMLElement>('.live-copy');
    button?.addEventListener('click', () => copyLink(figure, button));
    // An unlisted widget's link disappears when the reader goes back, and would take the focus with it.
    const unlisted = figure.querySelector<HTMLDetailsElement>('.live-more[data-unlisted]');
    unlisted?.addEventListener('toggle', () => {
      if (unlisted.open) return;
      figure.tabIndex = -1;
      figure.focus();
    });
  }
}
