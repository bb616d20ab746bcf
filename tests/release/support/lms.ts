/** An LMS for the SCORM tests: a server without directory indexes, and a player page that saves and clears storage as Moodle's does. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { type BrowserContext, expect, type Frame } from '@playwright/test';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { stopReadingTime } from '../../browser/support/clock.ts';
import { collectPageErrors } from '../../browser/support/page-errors.ts';
import { moodleRuntime } from '../../unit/site/lms/moodle-runtime.ts';
import { readArchive } from './servers.ts';

type Values = Record<string, string>;

/** The activity's address in Moodle, which changes with each upload. */
export const folderOf = (upload: number) => `/my lms/pluginfile.php/7/mod_scorm/content/${upload}/`;

export const newLearner = (id: string) => ({ 'cmi.core.student_id': id });

/** Stores a quiz result of 8 out of 10, which passes module 11. */
export const passQuiz = (course: Frame) =>
  course.evaluate(
    (record) => localStorage.setItem(`quorate.record ${window.quorateRoot}/`, record),
    formatProgress(withEntry(EMPTY_PROGRESS, 'scores', 'exam', { right: 8, total: 10 }, Date.now())),
  );

/**
 * Runs in the player page. The request is synchronous, so Chromium blocks it while a page closes. Moodle switches to
 * beacons on the same events.
 */
function installApi(runtime: typeof moodleRuntime, stored: Values, launch: number): void {
  const address = (values: Values) => `/save/${launch}?${new URLSearchParams(values)}`;
  const post = (values: Values) => {
    const request = new XMLHttpRequest();
    request.open('POST', address(values), false);
    request.send();
    return request.status === 200;
  };
  const useBeacon = (isOn: boolean) => Object.assign(window, { mod_scorm_useBeaconAPI: isOn });
  addEventListener('beforeunload', () => useBeacon(true));
  addEventListener('visibilitychange', () => useBeacon(document.hidden));
  const sendBeacon = (values: Values) => navigator.sendBeacon(address(values));
  window.API = runtime(stored, post, sendBeacon, () => window.mod_scorm_useBeaconAPI === true);
}

export async function startLms(serve, lang: string, kind = `scorm-${lang}`) {
  const files = readArchive(kind);
  const entry = /scormtype="sco" href="([^"]+)"/.exec(String(files.get('imsmanifest.xml')))?.[1];
  /** The values that the server holds for each launch. */
  const launches: Values[] = [];
  const server = {
    /** Answers each save with an error. */
    isRefusing: false,
    /** Drops every connection. */
    isStopped: false,
    /** Selects the save at which the server stops. */
    stopsAt: undefined as ((values: Values) => boolean) | undefined,
    /** Never answers the course's check. */
    holdsChecks: false,
    isLastSaveChecked: false,
    /** Saves of earlier launches are refused, because they carry the session key of an earlier login. */
    firstValidLaunch: 0,
  };

  function intercept(request: IncomingMessage, response: ServerResponse): boolean {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost');
    const stored = launches[Number(/^\/save\/(\d+)$/.exec(pathname)?.[1])];
    const values = Object.fromEntries(searchParams);
    if (stored || searchParams.has('check')) server.isLastSaveChecked = !stored;
    if (stored && server.stopsAt?.(values)) server.isStopped = true;
    if (server.isStopped) response.destroy();
    else if (!stored) return server.holdsChecks && searchParams.has('check');
    else if (server.isRefusing || launches.indexOf(stored) < server.firstValidLaunch)
      response.writeHead(500).end();
    else {
      Object.assign(stored, values);
      response.end();
    }
    return true;
  }

  const { origin, missing } = await serve(
    (path: string) =>
      path === '/lms.html'
        ? '<!doctype html><link rel="icon" href="data:,">'
        : files.get(/^\/my lms\/.*?\/content\/\d+\/(.*)/.exec(path)?.[1] ?? ''),
    intercept,
  );

  /** Runs a script in another tab of the LMS. */
  async function inOtherTab(context: BrowserContext, script: string): Promise<void> {
    const page = await context.newPage();
    await page.goto(`${origin}/lms.html`);
    await page.evaluate(script);
    await page.close();
  }

  async function logIn(context: BrowserContext): Promise<void> {
    server.firstValidLaunch = launches.length;
    await inOtherTab(context, 'try { localStorage.clear(); } catch {}');
  }

  /** Logs in, unless `isLoggedIn` is set, and opens the course. */
  async function launch(context: BrowserContext, stored: Values, { upload = 1, isLoggedIn = false } = {}) {
    if (!isLoggedIn) await logIn(context);
    const root = origin + encodeURI(folderOf(upload));
    const values = { ...stored };
    const page = await context.newPage();
    const complaints = collectPageErrors(page);
    await stopReadingTime(page);
    await page.goto(`${origin}/lms.html`);
    await page.addScriptTag({
      content: `(${installApi})(${moodleRuntime}, ${JSON.stringify(stored)}, ${launches.push(values) - 1});
        document.body.innerHTML = '<iframe src="${root + entry}" style="position:fixed;inset:0;width:100%;height:100%;border:0"></iframe>';`,
    });
    await expect(page.frameLocator('iframe').frameLocator('iframe').locator('h1')).toBeAttached();
    const [, launchPage, course] = page.frames();
    await course.waitForLoadState();
    const open = (slug: string) => course.goto(`${root}${lang === 'en' ? 'en/' : ''}${slug}index.html`);
    const saved = async () => ({ ...values });
    const close = async () => {
      // The last save is a beacon, which the page does not wait for.
      const isSave = (request) => request.url().includes('/save/') && request.resourceType() !== 'xhr';
      const lastSave = page.waitForRequest(isSave).then((request) => request.response());
      await page.evaluate(() => document.querySelector('iframe')?.remove());
      await lastSave;
      expect(await page.evaluate(() => window.API.isOpen)).toBe(false);
      expect(complaints.filter((complaint) => !complaint.includes('Failed to load resource'))).toEqual([]);
      await page.close();
      return saved();
    };
    return { root, page, course, notice: launchPage.getByRole('alert'), open, saved, close };
  }
  return { launch, logIn, inOtherTab, server, missing };
}
