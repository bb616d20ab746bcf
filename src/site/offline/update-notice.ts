import { outdatedLanguages, siteCopies } from '../../widgets/study/offline/manage.ts';
import { readSessionStorage, writeSessionStorage } from '../../widgets/ui/browser/web-storage.ts';

const DISMISSED = 'quorate-update-dismissed';

/**
 * Matches pages without the update notice. Exercises, the exam, decks and grading must not be interrupted, and the
 * offline page has its own message.
 */
const QUIET_PAGE =
  /\/(labs\/[^/]+|drills(\/.+)?|exam\/final|presenter\/\w+|assignment(\/task)?|exercise|trainer\/results|offline)\/$/;

/** Shows a notice if a newer version of a saved offline copy is available. */
export async function announceUpdate(): Promise<void> {
  const notice = document.querySelector<HTMLElement>('[data-update-notice]');
  if (!notice || QUIET_PAGE.test(location.pathname) || readSessionStorage(DISMISSED)) return;
  // In a SCORM package, the service worker belongs to the LMS.
  if ('quorateRoot' in window) return;
  const copies = siteCopies();
  if (outdatedLanguages(await copies.savedVersions(), await copies.fetchCatalog()).length === 0) return;
  notice.hidden = false;
  notice.querySelector('button')?.addEventListener('click', () => {
    notice.hidden = true;
    writeSessionStorage(DISMISSED, 'yes');
  });
}
