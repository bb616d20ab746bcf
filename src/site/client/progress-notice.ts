/** Reports what cannot be stored or read, exports unsaved work, and asks before it is lost. On every kind of page. */
import { rememberByTab, rememberedByTab } from '../../widgets/ui/browser/browser-memory.ts';
import { saveJsonFile } from '../../widgets/ui/browser/save-file.ts';
import {
  exportRefusedWork,
  REFUSED_EVENT,
  refusedEntries,
  refusedWork,
  SAVE_EVENT,
  storeOrReport,
} from '../../widgets/ui/frame/unsaved.ts';
import { downloadRecord } from '../../widgets/ui/record/export.ts';
import { recordStore } from '../../widgets/ui/record/store.ts';

const DISMISSED_KEY = 'quorate-dismissed';

const hasUnsavedWork = () =>
  recordStore.hasUnsavedWork || refusedWork().some(({ isExported }) => !isExported);

function currentProblem() {
  if (recordStore.problem !== 'newer' && refusedWork().length > 0) return 'unsaved';
  return recordStore.problem ?? (refusedEntries.size > 0 ? 'setting' : undefined);
}

function saveNow(): void {
  dispatchEvent(new Event(SAVE_EVENT));
  recordStore.update((record) => record);
}

/** A repeated export holds everything that the first one did. */
let includesRecord = false;

function exportWork(): void {
  saveNow();
  const files = exportRefusedWork();
  includesRecord ||= recordStore.hasUnsavedWork;
  if (includesRecord || files.length === 0) downloadRecord(recordStore.export());
  for (const { name, text } of files) saveJsonFile(name, text);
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
    const canExport = problem === 'unsaved' || (hasHadWork && problem === 'newer');
    // With work to lose, the export button stays. Not every browser asks before leaving.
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
