/** The SCORM packages in a runtime that saves as Moodle's does, on a server without directory indexes. */
import { type BrowserContext, expect, type Frame } from '@playwright/test';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { LESSONS } from '#site/course/course-map.ts';
import { nearlyPassedExam } from '../browser/support/exam.ts';
import { asksBeforeLeaving, blockStorage, exportFrom } from '../browser/support/storage.ts';
import {
  answerPictureQuestion,
  answerQuestion,
  doLabStep,
  LAB,
  LESSON,
  PRACTICE,
  QUIZ,
  search,
  useLessonTerminal,
} from './support/journeys.ts';
import { linksOf } from './support/links.ts';
import { folderOf, newLearner, passQuiz, startLms } from './support/lms.ts';
import { manifestProblems } from './support/scorm-manifest.ts';
import { readArchive, test } from './support/servers.ts';

const LESSON_ID = LESSONS.find(({ slug }) => slug === 'quorum')?.id ?? '';
const STATUS = 'cmi.core.lesson_status';

async function isRead(course: Frame): Promise<boolean> {
  const button = course.locator('[data-mark-read] button');
  await expect(button).toBeVisible();
  return button.evaluate((element) => element.textContent === element.dataset.unmark);
}

/** Imports an attempt that lacks one task, and finishes it on the exam page. */
async function passExam(course: Frame): Promise<void> {
  const { file, vmid, failover } = nearlyPassedExam();
  await course.evaluate(() => localStorage.setItem('quorate-terminal', 'plain'));
  await expect(course.locator('astro-island:not([ssr]) .backup')).toBeVisible();
  await course
    .locator('.backup input[type=file]')
    .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer: Buffer.from(file) });
  await course.getByRole('button', { name: 'Mit meinem Fortschritt zusammenführen' }).click();
  await expect(course.locator('.backup [role=status]')).toContainText('importiert');
  await course.locator('a[data-next-step][href*="exam/final"]').click();
  await expect(course.locator('.exam-count')).toContainText('7');
  await course.locator('.term-entry input').fill(`ssh PMX2 pvesr enable ${vmid}-0`);
  await course.page().keyboard.press('Enter');
  await expect(course.locator('.exam-count')).toContainText('8');
  await course.locator('.guide-steps > button').click();
  await course.getByRole('button', { name: 'Failover messen und abgeben' }).click();
  await course.getByRole('textbox', { name: /Ausfallzeit/ }).fill(String(Math.round(failover.downtimeS)));
  await course.getByRole('textbox', { name: /Datenverlust/ }).fill(String(Math.round(failover.lostS)));
  await course.getByRole('button', { name: /abgeben/i }).click();
  await course
    .getByRole('dialog')
    .getByRole('button', { name: /abgeben/i })
    .click();
  await expect(course.locator('.certificate')).toBeAttached();
}

test('partial progress, resume in a fresh profile, and a pass that the server refuses at first', async ({
  browser,
  context,
  serve,
}) => {
  const lms = await startLms(serve, 'de');
  const first = await lms.launch(context, newLearner('learner-1'));
  await expect.poll(first.saved).toMatchObject({ [STATUS]: 'incomplete', 'cmi.core.exit': 'suspend' });
  await first.open(LESSON);
  await first.course.locator('[data-mark-read] button').click();
  await expect(first.notice).toHaveCount(0);
  const saved = await first.close();
  expect(saved['cmi.suspend_data']).toContain(LESSON_ID);

  const other = await lms.launch(context, { ...newLearner('learner-2'), 'cmi.core.credit': 'no-credit' });
  await other.open(LESSON);
  expect(await isRead(other.course)).toBe(false);
  await expect(other.notice).toContainText('ohne Wertung');
  await other.close();

  const profile = await browser.newContext();
  const second = await lms.launch(profile, saved);
  expect(second.course.url()).toBe(`${second.root}${LESSON}index.html`);
  expect(await isRead(second.course)).toBe(true);
  await second.open('progress/');
  lms.server.isRefusing = true;
  await passExam(second.course);
  await second.open('progress/');
  await expect(second.notice).toContainText('nicht bestätigt');
  expect((await second.saved())[STATUS]).toBe('incomplete');
  lms.server.isRefusing = false;
  await second.open(LESSON);
  await expect(second.notice).toHaveCount(0);
  // 35 of the attempt's 40 written answers are right.
  expect(await second.saved()).toMatchObject({
    [STATUS]: 'passed',
    'cmi.core.score.raw': '87.5',
    'cmi.suspend_data': expect.stringContaining('87.5,true'),
  });
  await second.close();
  await profile.close();
  expect(lms.missing).toEqual([]);
});

test('the browser keeps its data from an earlier package and across uploads, and presents a custom deck', async ({
  context,
  serve,
}) => {
  const lms = await startLms(serve, 'en');
  const oldEntry = [
    `quorate.lms "learner-1" quorate.record ${encodeURI(folderOf(1))}`,
    formatProgress(withEntry(EMPTY_PROGRESS, 'lessons', LESSON_ID, true, 1)),
  ];
  await lms.inOtherTab(context, `localStorage.setItem(...${JSON.stringify(oldEntry)})`);
  const begun = { ...newLearner('learner-1'), 'cmi.suspend_data': '{}' };
  for (const upload of [2, 3]) {
    const { course, open, close } = await lms.launch(context, begun, { upload, isLoggedIn: upload === 2 });
    await open(LESSON);
    expect(await isRead(course)).toBe(true);
    await close();
  }

  const { course, open, close } = await lms.launch(context, begun, { upload: 3 });
  await open('presenter/builder/');
  await course.locator('astro-island:not([ssr]) .builder-add').click();
  await course.locator('.builder-panel input').first().fill('Our maintenance window');
  await course.locator('.builder-deck a.button-primary').click();
  const link = '.prep-go a[href*="view=solo&deck=own"]';
  await expect(course.locator(link)).toBeVisible();
  const preparation = course.url();
  await close();
  const next = await lms.launch(context, begun, { upload: 3 });
  await next.course.goto(preparation);
  const opened = context.waitForEvent('page');
  await next.course.locator(link).click();
  const deck = await opened;
  await expect(deck.locator('.slide[data-place="current"]')).toContainText('Our maintenance window');
  const bookmark = await context.newPage();
  await bookmark.goto(deck.url());
  expect(await bookmark.evaluate(() => localStorage.getItem('quorate.presenter.decks'))).toBeNull();
  await next.close();
  expect(lms.missing).toEqual([]);
});

test('with blocked storage, results reach the LMS and an unfinished exam can be exported', async ({
  context,
  serve,
}) => {
  await context.addInitScript(blockStorage);
  const lms = await startLms(serve, 'en');
  const { page, course, notice, open, saved } = await lms.launch(context, newLearner('learner-1'));
  await open(LESSON);
  await course.locator('[data-mark-read] button').click();
  expect((await saved())['cmi.suspend_data']).toContain(LESSON_ID);
  await expect.poll(() => asksBeforeLeaving(page)).toBe(false);
  await open('exam/final/');
  await expect(course.locator('.exam-storage')).toBeVisible();
  await course.locator('.exam-start button').click();
  await expect(course.getByRole('timer')).toBeVisible();
  expect(await asksBeforeLeaving(page)).toBe(true);
  expect(JSON.parse(await exportFrom(notice)).sections).toHaveProperty('exams');
});

test('a lesson, search, a lab, a quiz and a drill work, and the next learner sees none of the work', async ({
  context,
  serve,
}) => {
  const lms = await startLms(serve, 'en');
  const { page, course, open, close } = await lms.launch(context, newLearner('learner-1'));
  await expect(course.locator('html')).toHaveAttribute('lang', 'en');
  await search(course);
  await open(LESSON);
  await useLessonTerminal(course);
  // The height of Moodle's default window.
  await page.setViewportSize({ width: 1366, height: 500 });
  await open(LAB);
  await doLabStep(course);
  for (const part of ['.guide-actions', '[data-pane=timeline]'])
    await expect(course.locator(part)).toBeInViewport({ ratio: 0.99 });
  expect(await course.locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(10);
  await open(QUIZ);
  await answerQuestion(course);
  // This button navigates from a script, not through a link.
  await open('drills/');
  await course.locator('astro-island:not([ssr]) .drill-queue-tools > button').click();
  // It picks a case at random. In some, the terminal's node is down and a notice stands in place of the prompt.
  await expect(course.locator('.xterm-rows')).toContainText(
    /root@|Quorate: \S+ (is powered off|is still booting|is powered on but cannot boot)/,
  );
  await close();

  const other = await lms.launch(context, newLearner('learner-2'));
  await other.open(QUIZ);
  await expect(other.course.locator('.quiz-start button')).toBeEnabled();
  await other.open(LAB);
  await expect(other.course.locator('.guide-steps > button')).toContainText('1');
  await expect(other.course.locator('[data-pane=terminal]')).not.toContainText('pveversion');
  await other.close();
  expect(lms.missing).toEqual([]);
});

test('every link names a file of the package', () => {
  const root = 'http://localhost/some/path/';
  for (const lang of ['de', 'en']) {
    const files = readArchive(`scorm-${lang}`);
    const broken = [...linksOf(files, root)].filter(([url]) => !files.has(url.replace(root, '')));
    expect(broken).toEqual([]);
  }
});

test('the manifest is valid and lists every file', async ({ page }) => {
  for (const name of ['scorm-de', 'scorm-en', 'scorm-en-M11'])
    expect(await manifestProblems(page, readArchive(name))).toEqual([]);
});

test("a module's package opens at the module, is passed by its quiz, and reports no practice", async ({
  context,
  serve,
}) => {
  const lms = await startLms(serve, 'en', 'scorm-en-M11');
  const first = await lms.launch(context, newLearner('learner-1'));
  await expect(first.course.locator('h1')).toHaveText('Wrap-up');
  await expect(first.page.frameLocator('iframe').locator('.rule')).toContainText('To pass module 11');
  await expect.poll(first.saved).toMatchObject({ [STATUS]: 'incomplete' });
  await passQuiz(first.course);
  await first.open(PRACTICE);
  await answerPictureQuestion(first.course);
  const saved = await first.close();
  expect(saved).toMatchObject({ [STATUS]: 'passed', 'cmi.core.score.raw': '80' });
  expect(Object.keys(JSON.parse(saved['cmi.suspend_data']))).not.toContain('practice');
  expect(lms.missing).toEqual([]);
});

test.describe('in an outage that Moodle does not report', () => {
  const PASSED = { [STATUS]: 'passed', 'cmi.core.score.raw': '80' };
  const WARNING = 'has not confirmed';

  async function launchModule(context: BrowserContext, serve) {
    const lms = await startLms(serve, 'en', 'scorm-en-M11');
    const session = await lms.launch(context, newLearner('learner-1'));
    await expect.poll(session.saved).toMatchObject({ [STATUS]: 'incomplete' });
    await expect.poll(() => lms.server.isLastSaveChecked).toBe(true);
    return { lms, ...session };
  }

  test('a lesson and a pass arrive when the browser is back online', async ({ context, serve }) => {
    const { course, notice, open, saved } = await launchModule(context, serve);
    await open(LESSON);
    expect(await isRead(course)).toBe(false);
    await context.setOffline(true);
    await course.locator('[data-mark-read] button').click();
    await expect(notice).toContainText(WARNING);
    await context.setOffline(false);
    await expect(notice).toHaveCount(0);
    expect((await saved())['cmi.suspend_data']).toContain(LESSON_ID);

    await context.setOffline(true);
    await passQuiz(course);
    await expect(notice).toContainText(WARNING);
    expect((await saved())[STATUS]).toBe('incomplete');
    await context.setOffline(false);
    await expect(notice).toHaveCount(0);
    expect(await saved()).toMatchObject(PASSED);
  });

  test('a pass is sent again if the server stops just as it is committed', async ({ context, serve }) => {
    const { lms, course, notice, open, saved } = await launchModule(context, serve);
    lms.server.stopsAt = (values) => values[STATUS] === 'passed';
    await passQuiz(course);
    await expect(notice).toContainText(WARNING);
    expect((await saved())[STATUS]).toBe('incomplete');
    Object.assign(lms.server, { isStopped: false, stopsAt: undefined });
    await open(LESSON);
    await expect(notice).toHaveCount(0);
    expect(await saved()).toMatchObject(PASSED);
  });

  test('a pass that is held when the window closes arrives at the next launch', async ({
    context,
    serve,
  }) => {
    const { lms, course, notice, close } = await launchModule(context, serve);
    lms.server.isStopped = true;
    await passQuiz(course);
    await expect(notice).toContainText(WARNING);
    const stored = await close();
    expect(stored[STATUS]).toBe('incomplete');
    lms.server.isStopped = false;
    const next = await lms.launch(context, stored);
    await expect.poll(next.saved).toMatchObject(PASSED);
    await expect(next.notice).toHaveCount(0);
  });

  test('a pass arrives if the learner leaves while the check is pending', async ({ context, serve }) => {
    // The check must not give up before the learner has left.
    await context.addInitScript('AbortSignal.timeout = () => new AbortController().signal');
    const { lms, page, course, saved } = await launchModule(context, serve);
    lms.server.holdsChecks = true;
    await passQuiz(course);
    await expect.poll(async () => (await saved())['cmi.suspend_data']).toContain('exam');
    expect((await saved())[STATUS]).toBe('incomplete');
    await page.goto('about:blank');
    await expect.poll(saved).toMatchObject(PASSED);
  });
});
