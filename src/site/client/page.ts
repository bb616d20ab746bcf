/** The script that every page runs: input recovery, URL fragment handling, reading progress, sidebar and search. */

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

// The page in the other language has the same widgets, so pass their settings on in the fragment.
for (const link of document.querySelectorAll<HTMLAnchorElement>('a[data-keep-fragment]')) {
  link.addEventListener('click', () => {
    link.hash = location.hash;
  });
}

// Without a network the check fails, and there is nothing to announce.
if (navigator.serviceWorker?.controller)
  import('../offline/update-notice.ts').then(({ announceUpdate }) => announceUpdate()).catch(() => {});
