/** The page that the LMS launches. It holds the SCORM session while the learner moves through the course in its frame. */
import { parseRecord } from '../../course/record/format.ts';
import { sectionsWithNewWork } from '../../course/record/record.ts';
import { isInSummary, summarize, withSummary } from '../../course/record/summary.ts';
import { SAVE_EVENT } from '../../widgets/ui/frame/unsaved.ts';
import { localBackend } from '../../widgets/ui/record/backend.ts';
import { downloadRecord } from '../../widgets/ui/record/export.ts';
import { RecordStore } from '../../widgets/ui/record/store.ts';
import { browserStorage, installStorage, learnerScope, scopedStorage } from './learner-storage.ts';
import { migrateOldKeys } from './old-keys.ts';
import { sharePresenterKeys } from './presenter-keys.ts';
import type { Course } from './result.ts';
import { findApi, ScormSession } from './scorm.ts';
import { createServerCheck } from './server-check.ts';

const RETRY_MS = 30_000;

const root = new URL('.', location.href).pathname;
window.quorateRoot = root.slice(0, -1);

const { home = '', course = '', pages = '', packageId = '' } = document.body.dataset;
const isPage = (path: string) => pages.split(' ').includes(path);
const scored = JSON.parse(course) as Course;
window.quorateIsModulePackage = scored.module !== undefined;
const api = findApi(window);
const checkServer = createServerCheck(location.href);
const session = api && ScormSession.start(api, { course: scored, now: Date.now, checkServer });
// Check once while the server is known to be up, so that a later failure counts as an outage.
if (session) void checkServer();
const suspendData = session?.get('cmi.suspend_data') ?? '';
let page = session && isPage(session.lastPage) ? session.lastPage : home;

// Without a student id, learners cannot be distinguished, so keep all data in memory only.
const learner = session?.get('cmi.core.student_id') ?? '';
const scope = learnerScope(learner, packageId, root);
const local = learner ? browserStorage('localStorage') : undefined;
const tab = learner ? browserStorage('sessionStorage') : undefined;
try {
  if (local) migrateOldKeys(local, tab, scope, suspendData);
} catch {
  // Storage is full. The old keys stay for the next launch.
}
const storage = scopedStorage(local, scope);
window.quorateLearnerStorage = { localStorage: storage, sessionStorage: scopedStorage(tab, scope) };
installStorage(window.quorateLearnerStorage);

const store = new RecordStore(localBackend);
store.update((stored) => withSummary(stored, suspendData));
let { record } = store;
/** The last record that was saved to browser storage or to an exported file. */
let savedRecord = record;
let hasSaveFailed = false;
let pendingReports = 0;
const dismissed = new Set<string>();

function drawNotices(): void {
  const isDue: Readonly<Record<string, boolean>> = {
    unsaved: !session,
    unconfirmed: hasSaveFailed,
    noCredit: session?.hasCredit === false,
    notKept: session !== undefined && storage.hasUnsaved(''),
  };
  for (const notice of document.querySelectorAll<HTMLElement>('.notice'))
    notice.hidden = !isDue[notice.id] || dismissed.has(notice.id);
}

async function report(): Promise<void> {
  drawNotices();
  if (!session) return;
  pendingReports++;
  hasSaveFailed = !(await session.report(record, page));
  pendingReports--;
  drawNotices();
}

storage.onWrite = () => {
  const before = summarize(record);
  const stored = parseRecord(localBackend().load() ?? '');
  if (stored.kind === 'found') record = stored.record;
  if (!storage.hasUnsaved('quorate.record ')) savedRecord = record;
  // Report only if the summary changed: an LMS commit blocks the page, so a refused one is not retried on every
  // write.
  if (summarize(record) === before) drawNotices();
  else void report();
};
void report();

const frame = Object.assign(document.createElement('iframe'), { title: document.title, src: page });
frame.allow = 'fullscreen; clipboard-write';
frame.addEventListener('load', () => {
  const path = frame.contentDocument?.location.pathname.slice(root.length) ?? '';
  if (isPage(path)) page = path;
  sharePresenterKeys(local, scope);
  void report();
});
document.body.append(frame);

const saveNow = () => frame.contentDocument?.defaultView?.dispatchEvent(new Event(SAVE_EVENT));

for (const notice of document.querySelectorAll('.notice')) {
  notice.querySelector('[name=export]')?.addEventListener('click', () => {
    saveNow();
    downloadRecord(record);
    savedRecord = record;
  });
  notice.querySelector('[name=dismiss]')?.addEventListener('click', () => {
    dismissed.add(notice.id);
    drawNotices();
    frame.focus();
  });
}

addEventListener('beforeunload', (event) => {
  saveNow();
  const isInLms = !hasSaveFailed && pendingReports === 0;
  const isSafe = (section: string) => isInLms && session?.hasCredit && isInSummary(section);
  if (sectionsWithNewWork(record, savedRecord).every(isSafe)) return;
  event.preventDefault();
  dismissed.delete('notKept');
  drawNotices();
});
setInterval(report, RETRY_MS);
addEventListener('online', report);
addEventListener('pagehide', () => session?.finish(record, page));
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
