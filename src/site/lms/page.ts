/** The first script on every page of a SCORM package. It installs the learner's storage and adapts links to the LMS. */

import { toLang } from '#i18n/language.ts';
import { BASE_PLACEHOLDER } from '../build/placeholder.ts';
import { hostingTexts } from '../hosting-texts.ts';
import { browserStorage, installStorage, type LearnerStorage, scopedStorage } from './learner-storage.ts';
import { claimDeck, isDeckPath, noteOpening, withPresenterKeys } from './presenter-keys.ts';

const root = new URL(
  '..',
  document.currentScript instanceof HTMLScriptElement ? document.currentScript.src : '',
);
window.quorateRoot = root.pathname.slice(0, -1);

const sharedStorage = browserStorage('localStorage');

function launchPageStorage(): LearnerStorage | undefined {
  try {
    return parent.quorateLearnerStorage;
  } catch {
    return undefined;
  }
}

/**
 * Creates storage for a page opened in its own tab, where there is no learner id. Data stays in that tab, and a
 * notice says so.
 */
function tabStorage(): LearnerStorage {
  addEventListener('DOMContentLoaded', () => {
    const notice = Object.assign(document.createElement('p'), { className: 'lms-notice', role: 'status' });
    notice.textContent = hostingTexts(toLang(document.documentElement.lang))('lms.outside');
    document.querySelector('.main-frame')?.prepend(notice);
  });
  // The tab's data need not survive a new upload of the package, so its keys can contain the package path.
  const scope = { root: root.pathname, packageId: root.pathname.slice(0, -1) };
  const inTab = (prefix: string) => scopedStorage(browserStorage('sessionStorage'), { ...scope, prefix });
  const local = inTab('quorate.tab ');
  const owner = sharedStorage && isDeckPath(location.pathname) ? claimDeck(sharedStorage, local) : undefined;
  window.quorateKeyPrefix = owner;
  return {
    localStorage: sharedStorage && owner ? withPresenterKeys(local, sharedStorage, owner) : local,
    sessionStorage: inTab(''),
  };
}

const launchStorage = launchPageStorage();
installStorage(launchStorage ?? tabStorage());
if (launchStorage) window.quorateIsModulePackage = parent.quorateIsModulePackage === true;
if (launchStorage) window.quorateKeyPrefix = parent.quorateKeyPrefix;
if (launchStorage) window.quorateRestartedAt = parent.quorateRestartedAt ?? 0;

/**
 * Appends `index.html` to a folder URL, because an LMS has no directory indexes. Only links created by scripts need
 * this; those in the HTML already name a file.
 */
function withFileName(href: string): string {
  const url = new URL(href, location.href);
  const path = url.pathname.replace(`${BASE_PLACEHOLDER}/`, root.pathname);
  if (url.origin === root.origin && path.startsWith(root.pathname) && path.endsWith('/'))
    url.pathname = `${path}index.html`;
  return url.href;
}

function prepareDeck(href: string | URL): void {
  const url = new URL(href, location.href);
  if (sharedStorage && window.quorateKeyPrefix && url.origin === root.origin && isDeckPath(url.pathname))
    noteOpening(sharedStorage, window.quorateKeyPrefix);
}

function prepareLink(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a') : null;
  if (link?.origin !== root.origin) return;
  if (link.pathname.endsWith('/')) link.href = withFileName(link.href);
  const hasNewTabKey = event.ctrlKey || event.metaKey || event.shiftKey;
  const isNewTab = event.type === 'click' ? link.target === '_blank' || hasNewTabKey : event.button === 1;
  if (isNewTab || event.type === 'contextmenu') prepareDeck(link.href);
}

const openWindow = window.open.bind(window);
window.open = (href = '', ...options) => {
  prepareDeck(href);
  return openWindow(href, ...options);
};

window.quorateOpen = (href) => location.assign(withFileName(href));

for (const type of ['click', 'auxclick', 'contextmenu'] as const)
  addEventListener(type, prepareLink, { capture: true });

// Open external links in a new tab, because other sites usually refuse to load in a frame.
addEventListener('click', ({ target }) => {
  const link = target instanceof Element ? target.closest('a') : null;
  if (link?.protocol.startsWith('http') && !link.href.startsWith(root.href)) link.target = '_blank';
});
