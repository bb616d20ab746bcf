/** The links under a figure, which need no island: "Copy link", and the way back from its widget. */
import { announceNow, prepareLiveRegion } from '../../widgets/ui/announce/announce.ts';
import { writeAnchor } from '../../widgets/ui/frame/address.ts';
import { copyText } from '../../widgets/ui/frame/copy-text.ts';

const MESSAGE_MS = 4000;

async function copyLink(figure: Element, button: HTMLElement): Promise<void> {
  prepareLiveRegion();
  const message = await copyText(`${location.origin}${location.pathname}#${figure.id}`).then(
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

export function enableFigureLinks(): void {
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
