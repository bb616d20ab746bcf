/** A SCORM package across logins, at each of which Moodle clears `localStorage` and rejects the old session key. */
import { expect, type Page } from '@playwright/test';
import { asksBeforeLeaving, exportFrom } from '../browser/support/storage.ts';
import { doLabStep, LAB, LESSON } from './support/journeys.ts';
import { newLearner, passQuiz, startLms } from './support/lms.ts';
import { test } from './support/servers.ts';

const STATUS = 'cmi.core.lesson_status';
const STEP = '.guide-steps > button';

/** Playwright keeps every page visible, so this imitates a switch of tabs. */
async function setHidden(page: Page, isHidden: boolean): Promise<void> {
  for (const frame of page.frames())
    await frame.evaluate((value) => {
      Object.defineProperty(document, 'hidden', { value, configurable: true });
      document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
    }, isHidden);
}

/** The texts in the learner's IndexedDB copy. A tab that closes right after a click may not have written them yet. */
const copiedTexts = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const resultOf = (request: IDBRequest) =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const { name } = (await indexedDB.databases()).find((one) => one.name.startsWith('quorate.lms'));
    const database = await resultOf(indexedDB.open(name));
    const texts = await resultOf(database.transaction('items').objectStore('items').getAll());
    database.close();
    return texts.join();
  });

test('a lab and an exam survive a login during the course and another one after it', async ({
  context,
  serve,
}) => {
  const lms = await startLms(serve, 'en');
  const first = await lms.launch(context, newLearner('learner-1'));
  await first.open(LAB);
  await doLabStep(first.course);
  await lms.logIn(context);
  await first.open('exam/final/');
  await first.course.locator('astro-island:not([ssr]) .exam-start button').click();
  await expect(first.course.getByRole('timer')).toBeVisible();

  const next = await lms.launch(context, await first.close());
  await next.open('exam/final/');
  await expect(next.course.getByRole('timer')).toBeVisible();
  await next.open(LAB);
  await expect(next.course.locator(STEP)).toContainText('2');
  await expect(next.notice).toHaveCount(0);
  expect(await asksBeforeLeaving(next.page)).toBe(false);
});

test('a pass with an old session key keeps its warning, and arrives at the next launch', async ({
  context,
  serve,
}) => {
  const lms = await startLms(serve, 'en', 'scorm-en-M11');
  const { page, course, notice, open, saved, close } = await lms.launch(context, newLearner('learner-1'));
  await expect.poll(saved).toMatchObject({ [STATUS]: 'incomplete' });
  await lms.logIn(context);
  await setHidden(page, true);
  await passQuiz(course);
  await expect(notice).toContainText('This browser has saved it');
  await setHidden(page, false);

  const dialogs: string[] = [];
  const count = (dialog) => dialogs.push(dialog.type()) && dialog.accept();
  page.on('dialog', count);
  await course.locator('h1').click();
  await open(LESSON);
  page.off('dialog', count);
  expect(dialogs).toEqual([]);
  expect(await asksBeforeLeaving(page)).toBe(true);
  await expect.poll(() => page.evaluate(() => window.mod_scorm_useBeaconAPI)).toBe(false);
  await expect(notice).toContainText('has not confirmed');

  const stored = await close();
  expect(stored[STATUS]).toBe('incomplete');
  const next = await lms.launch(context, stored);
  await expect.poll(next.saved).toMatchObject({ [STATUS]: 'passed', 'cmi.core.score.raw': '80' });
  await expect(next.notice).toHaveCount(0);
});

test('work from two tabs survives a login, and deleted progress does not return', async ({
  context,
  serve,
}) => {
  const lms = await startLms(serve, 'en');
  // The LMS holds an attempt without results at each launch, so whatever returns comes from the browser.
  const begun = { ...newLearner('learner-1'), 'cmi.suspend_data': '{}' };
  const launch = (isLoggedIn = false) => lms.launch(context, begun, { isLoggedIn });
  const lessonsOf = async ({ saved }) => {
    await expect.poll(saved).toHaveProperty([STATUS]);
    return Object.keys(JSON.parse((await saved())['cmi.suspend_data']).lessons ?? {});
  };
  const tabs = [await launch(), await launch(true)];
  await tabs[0].open(LESSON);
  await tabs[1].open('zfs/basics/');
  for (const { course } of tabs) {
    const button = course.locator('[data-mark-read] button');
    await button.click();
    await expect(button).toHaveText((await button.getAttribute('data-unmark')) ?? '');
  }
  for (const { close } of tabs) await close();

  const second = await launch();
  expect(await lessonsOf(second)).toHaveLength(2);
  await second.open('progress/');
  await second.course
    .locator('astro-island:not([ssr]) .backup')
    .getByRole('button', { name: 'Delete all' })
    .click();
  expect(await copiedTexts(second.page)).toContain('"L5.5"');
  await second.course.getByRole('button', { name: 'Delete permanently' }).click();
  await expect.poll(() => copiedTexts(second.page)).not.toContain('"L5.5"');
  await second.close();
  expect(await lessonsOf(await launch())).toEqual([]);
});

test('if IndexedDB is full, the course works and advises an export', async ({ context, serve }) => {
  await context.addInitScript(
    'IDBObjectStore.prototype.put = () => { throw new DOMException("Full", "QuotaExceededError"); }',
  );
  const lms = await startLms(serve, 'en', 'scorm-en-M11');
  const { page, course, notice, open, saved } = await lms.launch(context, newLearner('learner-1'));
  await open(LAB);
  await doLabStep(course);
  await expect(notice).toContainText('cannot save your work reliably');
  expect(await asksBeforeLeaving(page)).toBe(true);
  await expect.poll(saved).toMatchObject({ [STATUS]: 'incomplete' });
  await lms.logIn(context);
  await passQuiz(course);
  await expect(notice).toContainText('export your progress before you leave');
  expect(JSON.parse(await exportFrom(notice)).sections).toHaveProperty('scores');
});
