/** Runs a package's launch page in a DOM test, with a run-time that saves as Moodle's does. */
import { setImmediate as nextTask } from 'node:timers/promises';
import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
import { formatProgress } from '#course/progress/format.ts';
import { namedModules, scormOptions, scormPackage } from '#tools/package/scorm.ts';
import { lms } from './test-lms.ts';

export const LESSON = 'en/zfs/pools/index.html';
export const PROGRESS_KEY = 'quorate.record /';
export const progressKey = () => `quorate.record ${window.quorateRoot}/`;
const SITE = new Map(['en/index.html', LESSON].map((path) => [path, Buffer.from('')]));

export const notices = () => [...document.querySelectorAll('.notice:not([hidden])')].map(({ id }) => id);
export const answerNotice = (name) => document.querySelector(`.notice:not([hidden]) [name=${name}]`).click();
export const refuse = () => {
  throw new DOMException('Refused');
};

/** Lets IndexedDB answer before and after the time passes. */
export async function wait(ms = 0) {
  for (const delay of [ms, 0]) {
    for (let task = 0; task < 20; task++) await nextTask();
    await vi.advanceTimersByTimeAsync(delay);
  }
}

/**
 * Opens a package at the path `root` while the LMS holds the `stored` values. `course` is the id of a Moodle course.
 * Returns the LMS's server.
 */
export async function launch(
  stored = {},
  {
    hasApi = true,
    isRefusing = false,
    completion = 'exam',
    id = 'quorate',
    module = '',
    root = '/',
    course = '',
  } = {},
) {
  const scorm = { ...scormOptions({ id, completion }), module: namedModules(module ? [module] : [])[0] };
  const html = String(scormPackage(SITE, { ...scorm, lang: 'en' }).get('launch.html'));
  const { server, runtime } = lms('exam', { 'cmi.core.student_id': 'learner-1', ...stored });
  vi.stubGlobal('API', hasApi ? runtime() : undefined);
  if (isRefusing) server.login++;
  vi.stubGlobal('fetch', async () => (server.isDown ? refuse() : { ok: true, text: async () => html }));
  history.replaceState(null, '', `${root}launch.html`);
  document.body.replaceWith(new DOMParser().parseFromString(html.replace(/<script.*/, ''), 'text/html').body);
  if (course) document.body.className = `format-topics path-mod-scorm course-${course} context-9`;
  vi.stubEnv('BASE_URL', root);
  vi.resetModules();
  await import('#site/lms/launch.ts');
  await wait(10_000);
  return server;
}

/** Saves a record as a page of the course does. */
export function save(record) {
  window.quorateLearnerStorage.localStorage.setItem(progressKey(), formatProgress(record));
  return wait();
}

export async function exported(button = 'export') {
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('#');
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
  answerNotice(button);
  return JSON.parse(await createUrl.mock.lastCall[0].text()).sections;
}

export function prepareWindow() {
  vi.stubGlobal('indexedDB', new IDBFactory());
  for (const name of [
    'quorateRoot',
    'quorateIsModulePackage',
    'quorateLearnerStorage',
    'quorateRestartedAt',
    'quorateKeyPrefix',
  ])
    vi.stubGlobal(name, undefined);
}
