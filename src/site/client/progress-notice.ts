/**
 * The notice, shown on any page, that progress cannot be saved or read. Offers an export, and warns before unsaved
 * work is lost.
 */

import { saveJsonFile } from '#widgets/ui/browser/save-file.ts';
import { readSessionStorage, writeSessionStorage } from '#widgets/ui/browser/web-storage.ts';
import {
  exportRefusedWork,
  REFUSED_EVENT,
  refusedEntries,
  refusedWork,
  SAVE_EVENT,
  storeOrReport,
} from '#widgets/ui/frame/unsaved.ts';
import { downloadProgress } from '#widgets/ui/progress/export.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

const DISMISSED_KEY = 'quorate-dismissed';

const hasUnsavedWork = () =>
  progressStore.hasUnsavedWork || refusedWork().some(({ isExported }) => !isExported);

function currentProblem() {
  if (progressStore.problem !== 'newer' && refusedWork().length > 0) return 'unsaved';
  return progressStore.problem ?? (refusedEntries.size > 0 ? 'setting' : undefined);
}

function saveNow(): void {
  dispatchEvent(new Event(SAVE_EVENT));
  progressStore.update((record) => record);
}

/**
 * Whether exports include the saved progress. Stays true once set, so that a repeated export contains everything that
 * the first one did.
 */
let includesRecord = false;

function exportWork(): void {
  saveNow();
  const files = exportRefusedWork();
  includesRecord ||= progressStore.hasUnsavedWork;
  if (includesRecord || files.length === 0) downloadProgress(progressStore.export());
  for (const { name, text } of files) saveJsonFile(name, text);
}

/** Starlight stores the theme itself and fails silently, so store it again to detect a failure. */
function checkTheme({ target }: Event): void {
  if (target instanceof HTMLSelectElement && target.closest('starlight-theme-select'))
    storeOrReport('starlight-theme', target.value === 'auto' ? '' : target.value);
}

export function reportProgressProblems(): void {
  const notice = document.querySelector<HTMLElement>('.progress-notice');
  const message = notice?.querySelector('p');
  const [exportButton, dismissButton] = notice?.querySelectorAll('button') ?? [];
  if (!notice || !message || !exportButton || !dismissButton) return;
  // Pages with a workbench clip the title block that the notice is rendered in.
  document.body.append(notice);
  let dismissed = readSessionStorage(DISMISSED_KEY) ?? undefined;
  let hasHadWork = false;
  const draw = () => {
    // Show a dismissed notice again as soon as this page has unsaved data.
    if (!hasHadWork && (hasUnsavedWork() || refusedEntries.size > 0)) {
      hasHadWork = true;
      dismissed = undefined;
    }
    const problem = currentProblem();
    const isDismissed = problem === dismissed;
    const canExport = problem === 'unsaved' || (hasHadWork && problem === 'newer');
    // Keep the export button while there is work to lose, because not every browser asks before leaving.
    const text =
      problem && ((hasHadWork && canExport) || !isDismissed) ? (notice.dataset[problem] ?? '') : '';
    notice.toggleAttribute('data-folded', isDismissed);
    notice.hidden = text === '';
    exportButton.hidden = !canExport;
    if (message.textContent !== text) message.textContent = text;
  };
  exportButton.addEventListener('click', exportWork);
  dismissButton.addEventListener('click', () => {
    dismissed = currentProblem();
    writeSessionStorage(DISMISSED_KEY, dismissed);
    draw();
    exportButton.focus();
  });
  addEventListener('beforeunload', (event) => {
    saveNow();
    if (!hasUnsavedWork()) return;
    event.preventDefault();
    // Show the notice, so that a user who stays sees the reason for the prompt.
    dismissed = undefined;
    draw();
  });
  addEventListener('change', checkTheme);
  addEventListener(REFUSED_EVENT, draw);
  draw();
  progressStore.subscribe(draw);
}
