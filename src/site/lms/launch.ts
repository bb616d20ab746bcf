/** The page that the LMS launches. It holds the SCORM session while the learner moves through the course in its frame. */
import { parseProgress } from '#course/progress/format.ts';
import {
  EMPTY_PROGRESS,
  readSection,
  type SavedProgress,
  sectionsWithNewWork,
} from '#course/progress/saved-progress.ts';
import { isInSummary, summarize, withSummary } from '#course/progress/summary.ts';
import { PROGRESS_KEY_PREFIX } from '#widgets/ui/browser/storage-keys.ts';
import { SAVE_EVENT } from '#widgets/ui/frame/unsaved.ts';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { downloadProgress } from '#widgets/ui/progress/export.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { openAttempt } from './attempt-storage.ts';
import { openDatabase } from './database.ts';
import { DurableStorage } from './durable-storage.ts';
import { browserStorage, installStorage, learnerScope, scopedStorage } from './learner-storage.ts';
import { migrateOldKeys } from './old-keys.ts';
import { placementOf } from './placement.ts';
import { noteLaunch } from './presenter-keys.ts';
import { type Course, shortCourseState } from './result.ts';
import { findApiWindow, ScormSession } from './scorm.ts';
import { createServerProbe } from './server-probe.ts';

const RETRY_MS = 30_000;

const root = new URL('.', location.href).pathname;
window.quorateRoot = root.slice(0, -1);

const { home = '', course = '', pages = '', packageId = '' } = document.body.dataset;
const isPage = (path: string) => pages.split(' ').includes(path);
const scored = JSON.parse(course) as Course;
window.quorateIsModulePackage = scored.module !== undefined;
const apiWindow = findApiWindow(window);
const probeServer = createServerProbe(location.href);
const mayUseBeacon = () => document.hidden || apiWindow?.mod_scorm_useBeaconAPI === true;
const session =
  apiWindow?.API &&
  ScormSession.start(apiWindow.API, { course: scored, now: Date.now, probeServer, mayUseBeacon });
// Check once while the server is known to be up, so that a later failure counts as an outage.
if (session) void probeServer();
const suspendData = session?.get('cmi.suspend_data') ?? '';
let page = session && isPage(session.lastPage) ? session.lastPage : home;

// Without a student id, learners cannot be distinguished, so keep all data in memory only.
const learner = session?.get('cmi.core.student_id') ?? '';
const scope = learnerScope(learner, packageId, root);
const sharedStorage = browserStorage('localStorage');
if (session && sharedStorage) noteLaunch(sharedStorage, scope.prefix);
window.quorateKeyPrefix = learner ? scope.prefix : undefined;
const local = learner ? sharedStorage : undefined;
const tab = learner ? browserStorage('sessionStorage') : undefined;
const durable = local && new DurableStorage(local, openDatabase(scope.prefix.trim()), scope.prefix);
addEventListener('storage', (event) => event.storageArea === local && durable?.onStorageEvent(event));
const storage = scopedStorage(durable, scope);
window.quorateLearnerStorage = { localStorage: storage, sessionStorage: scopedStorage(tab, scope) };
installStorage(window.quorateLearnerStorage);

let record = withSummary(EMPTY_PROGRESS, suspendData);
/** The last record that was saved to browser storage or to an exported file. */
let savedRecord = record;
/** The last record whose results the LMS has confirmed. */
let confirmedRecord = EMPTY_PROGRESS;
let attempt: ReturnType<typeof openAttempt> | undefined;
let hasEarlierWork = false;
let hasSaveFailed = false;
let pendingReports = 0;
const dismissed = new Set<string>();

const isKept = (start: string) => !storage.hasUnsaved(start) && !durable?.isFailing;

/** Fills in the notice that only unread lessons stand between the learner and a pass. Returns whether it is due. */
function drawUnreadLessons(): boolean {
  const count = document.querySelector('#unread span');
  if (!count || session?.get('cmi.core.lesson_status') === 'passed') return false;
  const { unread, score } = shortCourseState(record, scored);
  const done = String(scored.lessons.flat().length - unread.length);
  // A screen reader would repeat the notice after each write.
  if (count.textContent !== done) count.textContent = done;
  for (const link of document.querySelectorAll<HTMLElement>('#unread a'))
    link.hidden = link.dataset.lesson !== unread[0]?.id;
  return score !== undefined && unread.length > 0;
}

function drawNotices(): void {
  const isDue: Readonly<Record<string, boolean>> = {
    unsaved: !session,
    unconfirmed: hasSaveFailed && isKept(PROGRESS_KEY_PREFIX),
    nowhere: hasSaveFailed && !isKept(PROGRESS_KEY_PREFIX),
    afresh: hasEarlierWork,
    noCredit: session?.hasCredit === false,
    notKept: session !== undefined && !hasSaveFailed && !isKept(''),
    unread: drawUnreadLessons(),
  };
  for (const notice of document.querySelectorAll<HTMLElement>('.notice'))
    notice.hidden = !isDue[notice.id] || dismissed.has(notice.id);
}

async function report(): Promise<void> {
  drawNotices();
  if (!session) return;
  pendingReports++;
  const reported = record;
  const saving = session.report(reported, page);
  attempt?.note(session.state);
  hasSaveFailed = !(await saving);
  attempt?.note(session.state);
  if (!hasSaveFailed) confirmedRecord = reported;
  pendingReports--;
  drawNotices();
}

/** The summary holds only the best exam, but a worse one can also make the attempt `failed`. */
const resultsOf = (one: SavedProgress) => `${summarize(one)} ${readSection(one, 'grades').size}`;

let recordText = '';

function readRecord(): void {
  const before = record;
  const text = localBackend().load() ?? '';
  const stored = text === recordText ? undefined : parseProgress(text);
  recordText = text;
  if (stored?.kind === 'found') record = stored.record;
  if (record.clearedAt > before.clearedAt) {
    hasEarlierWork = false;
    attempt?.clearOthers(record.clearedAt);
  }
  if (isKept(PROGRESS_KEY_PREFIX) && durable?.isCopied) savedRecord = record;
  // Report only if the results changed: an LMS commit blocks the page, so a refused one is not retried on every
  // write.
  if (record === before || resultsOf(record) === resultsOf(before)) drawNotices();
  else void report();
}

const frame = Object.assign(document.createElement('iframe'), { title: document.title, src: page });
frame.name = 'quorate-course';
frame.allow = 'fullscreen; clipboard-write';
frame.addEventListener('load', () => {
  const path = frame.contentDocument?.location.pathname.slice(root.length) ?? '';
  if (isPage(path)) page = path;
  void report();
});

function openCourse(): void {
  const id = session?.attemptId ?? 0;
  try {
    // An attempt with an id began after the packages that wrote the old keys.
    if (durable) migrateOldKeys(durable, tab, scope, id === 0 ? suspendData : '');
  } catch {
    // Storage is full. The old keys stay for the next launch.
  }
  const launch = { id, ...placementOf(root, apiWindow), course: scored, held: record, nowMs: Date.now() };
  attempt = durable && openAttempt(durable, scope, launch);
  const start = attempt?.start ?? 0;
  scope.start = start;
  hasEarlierWork = sectionsWithNewWork(attempt?.earlierWork() ?? EMPTY_PROGRESS, EMPTY_PROGRESS).length > 0;
  window.quorateRestartedAt = hasEarlierWork ? start : 0;
  const store = new ProgressStore(localBackend);
  store.update((stored) =>
    withSummary(stored.clearedAt < start ? { ...stored, clearedAt: start } : stored, suspendData),
  );
  record = store.record;
  savedRecord = record;
  storage.onWrite = readRecord;
  if (durable) durable.onChange = readRecord;
  void report();
  document.body.append(frame);
}
void Promise.resolve(durable?.ready).then(openCourse);

const saveNow = () => frame.contentDocument?.defaultView?.dispatchEvent(new Event(SAVE_EVENT));

for (const notice of document.querySelectorAll('.notice')) {
  notice.querySelector('[name=export]')?.addEventListener('click', () => {
    saveNow();
    downloadProgress(record);
    savedRecord = record;
  });
  notice.querySelector('[name=exportEarlier]')?.addEventListener('click', () => {
    if (attempt) downloadProgress(attempt.earlierWork());
  });
  notice.querySelector('[name=dismiss]')?.addEventListener('click', () => {
    dismissed.add(notice.id);
    drawNotices();
    frame.focus();
  });
}

addEventListener('beforeunload', (event) => {
  // If the learner stays, make Moodle wait for the server's answers again.
  setTimeout(() => {
    if (apiWindow?.mod_scorm_useBeaconAPI && !document.hidden) apiWindow.mod_scorm_useBeaconAPI = false;
  });
  saveNow();
  const isInLms = !hasSaveFailed && pendingReports === 0;
  const isUnconfirmed = !isInLms && sectionsWithNewWork(record, confirmedRecord).some(isInSummary);
  const isSafe = (section: string) => isInLms && session?.hasCredit && isInSummary(section);
  const isWorkSafe = isKept(PROGRESS_KEY_PREFIX) || sectionsWithNewWork(record, savedRecord).every(isSafe);
  if (isWorkSafe && !isUnconfirmed) return;
  event.preventDefault();
  dismissed.delete('notKept');
  drawNotices();
});
setInterval(report, RETRY_MS);
addEventListener('online', report);
document.addEventListener('visibilitychange', () => {
  if (document.hidden) return;
  // Moodle's own listener, which ends its use of beacons, has to run first.
  setTimeout(report);
});
addEventListener('pagehide', () => session?.finish(record, page));
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
