/** What every page does in the browser: keep the fragment's parts, remember what was read. */

import { followAddress } from '../../widgets/ui/frame/address.ts';
import { keepEarlyEntries } from './early-entries.ts';
import { recoverFailedScripts } from './failed-scripts.ts';
import { followInDepthLinks } from './in-depth.ts';
import { keepFieldsAcrossReload } from './kept-fields.ts';
import { followCompletion } from './progress-map.ts';
import { followReading } from './reading-progress.ts';
import { awaitSearch } from './search-start.ts';
import { revealCurrentPage } from './sidebar.ts';

keepEarlyEntries();
keepFieldsAcrossReload();
recoverFailedScripts();
followInDepthLinks();
followAddress();
followReading();
followCompletion();
revealCurrentPage();
awaitSearch();

// The other language's page shows the same widgets: their settings go along.
for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-keep-fragment]')) {
  link.addEventListener('click', () => {
    link.hash = location.hash;
  });
}

// Without a network the check fails, and there is nothing to announce.
if (navigator.serviceWorker?.controller)
  import('../offline/update-notice.ts').then(({ announceUpdate }) => announceUpdate()).catch(() => {});
