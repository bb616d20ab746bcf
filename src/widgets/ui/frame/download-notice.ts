/**
 * Shows the notice about failed downloads. It uses the plain DOM, because Preact may be among the files that failed.
 */

import de from '#content/i18n/download.de.json' with { type: 'json' };
import en from '#content/i18n/download.en.json' with { type: 'json' };
import { toLang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/** Dispatched on `window` before the downloads are repeated. */
export const RETRY_EVENT = 'quorate:retry-downloads';

/** Dispatched on `window` before the message reloads the page. */
export const RELOAD_EVENT = 'quorate:reload';

let pendingRetry: Promise<void> | undefined;

function createButton(textContent: string, onclick: () => void): HTMLButtonElement {
  return Object.assign(document.createElement('button'), { className: 'button', textContent, onclick });
}

function reload(): void {
  dispatchEvent(new Event(RELOAD_EVENT));
  location.reload();
}

function showNotice(isRepeat: boolean, onRetry: () => void): void {
  const text = textsFor(toLang(document.documentElement.lang), { de, en });
  const notice = Object.assign(document.createElement('div'), {
    className: 'download-notice',
    role: 'alert',
  });
  const focused = document.activeElement;
  const retry = () => {
    removeEventListener('online', retry);
    if (notice.contains(document.activeElement) && focused instanceof HTMLElement)
      focused.focus({ preventScroll: true });
    notice.remove();
    onRetry();
  };
  addEventListener('online', retry);
  const message = document.createElement('p');
  message.textContent = isRepeat ? text('failedAgain') : text('failed');
  const retryButton = createButton(text('retry'), retry);
  notice.append(message, retryButton);
  // Offer a reload if the retry failed too: older browsers cache a failed import until then, and a site update
  // removes the old files.
  if (isRepeat) notice.append(createButton(text('reload'), reload));
  // Put the notice inside any open modal dialog, because everything outside it is inert.
  const dialog = document.querySelector('dialog:modal');
  (dialog ?? document.body).prepend(notice);
  dialog?.addEventListener('close', () => notice.isConnected && document.body.prepend(notice), {
    once: true,
  });
  // Show the notice as a popover, because the top layer is visible in full screen too.
  notice.popover = 'manual';
  notice.showPopover?.();
  const isTyping = focused?.matches('input, textarea');
  if (isRepeat || !isTyping) retryButton.focus({ preventScroll: true });
}

/** Shows the message, and resolves when the reader asks for a retry or the browser comes back online. */
export function waitForRetry(isRepeat: boolean): Promise<void> {
  pendingRetry ??= new Promise((resolve) => {
    showNotice(isRepeat, () => {
      pendingRetry = undefined;
      dispatchEvent(new Event(RETRY_EVENT));
      resolve();
    });
  });
  return pendingRetry;
}
