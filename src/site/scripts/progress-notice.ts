/** Reports what cannot be stored or read, exports unsaved work, and asks before it is lost. On every kind of page. */
import { rememberByTab, rememberedByTab } from '../../widgets/ui/browser/browser-memory.ts';
import { saveJsonFile } from '../../widgets/ui/browser/save-file.ts';
import { REFUSED_EVENT, refusedEntries, SAVE_EVENT, storeOrReport } from '../../widgets/ui/frame/unsaved.ts';
import { downloadRecord } from '../../widgets/ui/record/export.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

const DISMISSED_KEY = 'quorate-dismissed';

const hasUnsavedWork = () =>
  recordStore.hasUnsavedWork || [...refusedEntries.values()].some(({ fileName }) => fileName);

const currentProblem = () => recordStore.problem ?? (refusedEntries.size > 0 ? 'unsaved' : undefined);

function saveNow(): void {
  dispatchEvent(new Event(SAVE_EVENT));
  recordStore.update((record) => record);
}

function exportWork(): void {
  saveNow();
  if (recordStore.hasUnsavedWork || !hasUnsavedWork()) downloadRecord(recordStore.export());
  for (const entry of refusedEntries.values()) {
    if (entry.fileName) saveJsonFile(entry.fileName, entry.text);
    entry.fileName = undefined;
  }
}

/** Starlight stores the theme itself, and says nothing when that fails. */
function checkTheme({ target }: Event): void {
  if (target instanceof HTMLSelectElement && target.closest('starlight-theme-select'))
    storeOrReport('starlight-theme', target.value === 'auto' ? '' : target.value);
}

export function reportRecordProblems(): void {
  const notice = document.querySelector<HTMLElement>('.progress-notice');
  const message = notice?.querySelector('p');
  const [exportButton, dismissButton] = notice?.querySelectorAll('button') ?? [];
  if (!notice || !message || !exportButton || !dismissButton) return;
  // Pages with a workbench clip the title block that the notice is rendered in.
  document.body.append(notice);
  let dismissed = rememberedByTab(DISMISSED_KEY) ?? undefined;
  let hasHadWork = false;
  const draw = () => {
    // A notice that was dismissed earlier returns with the first thing that this page could lose.
    if (!hasHadWork && (hasUnsavedWork() || refusedEntries.size > 0)) {
      hasHadWork = true;
      dismissed = undefined;
    }
    const problem = currentProblem();
    const isDismissed = problem === dismissed;
    // With work to lose, the export button stays. Not every browser asks before leaving.
    const text = problem && (hasHadWork || !isDismissed) ? (notice.dataset[problem] ?? '') : '';
    notice.toggleAttribute('data-folded', isDismissed);
    notice.hidden = text === '';
    exportButton.hidden = problem !== 'unsaved' && !hasHadWork;
    if (message.textContent !== text) message.textContent = text;
  };
  exportButton.addEventListener('click', exportWork);
  dismissButton.addEventListener('click', () => {
    dismissed = currentProblem();
    rememberByTab(DISMISSED_KEY, dismissed);
    draw();
    exportButton.focus();
  });
  addEventListener('beforeunload', (event) => {
    saveNow();
    if (!hasUnsavedWork()) return;
    event.preventDefault();
    // Whoever stays needs the reason.
    dismissed = undefined;
    draw();
  });
  addEventListener('change', checkTheme);
  addEventListener(REFUSED_EVENT, draw);
  draw();
  recordStore.subscribe(draw);
}
