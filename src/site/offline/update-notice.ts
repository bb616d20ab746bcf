import { outdatedLanguages } from '#widgets/study/offline/copies.ts';
import { siteCopies } from '#widgets/study/offline/manage.ts';
import { readSessionStorage, writeSessionStorage } from '#widgets/ui/browser/web-storage.ts';

/** Holds the versions whose notice was dismissed in this tab. */
const DISMISSED = 'quorate-update-dismissed';

/**
 * Matches pages without the update notice. Exercises, the exam, decks and grading must not be interrupted, and the
 * offline page has its own message.
 */
const QUIET_PAGE =
  /\/(labs\/[^/]+|drills(\/.+)?|exam\/final|presenter\/\w+|assignment(\/task)?|exercise|trainer\/results|offline)\/$/;

/** The versions that would replace the outdated copies; empty if there are none or the server cannot be reached. */
async function offeredVersions(): Promise<string> {
  const copies = siteCopies();
  try {
    const catalog = await copies.fetchCatalog();
    return outdatedLanguages(await copies.savedVersions(), catalog)
      .map((lang) => catalog[lang].version)
      .join();
  } catch {
    return '';
  }
}

/** Shows a notice once a newer version of a saved offline copy is available, also on a page that stays open. */
export function watchForUpdate(): void {
  const notice = document.querySelector<HTMLElement>('[data-update-notice]');
  if (!notice || QUIET_PAGE.test(location.pathname)) return;
  // In a SCORM package, the service worker belongs to the LMS.
  if ('quorateRoot' in window) return;
  let offered = '';
  const check = async () => {
    offered = (await offeredVersions()) || offered;
    notice.hidden = offered === '' || offered === readSessionStorage(DISMISSED);
  };
  notice.querySelector('button')?.addEventListener('click', () => {
    notice.hidden = true;
    writeSessionStorage(DISMISSED, offered);
  });
  addEventListener('online', check);
  document.addEventListener('visibilitychange', () => document.hidden || check());
  void check();
}
