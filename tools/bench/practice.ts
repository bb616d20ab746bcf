/**
 * Measures the time from opening `/practice/` with an empty cache until a tap on its first question is painted, on a
 * throttled CPU and network, beside the tour's first figure. It also weighs the scripts of whole rounds.
 */
import type { Browser, Page, Response } from '@playwright/test';
import { START_FRAGMENT } from '#course/practice/today.ts';
import { EMPTY_PROGRESS, type SavedProgress } from '#course/progress/saved-progress.ts';
import { openPage, withBrowser } from './browser.ts';
import { SCRIPT_KB } from './budgets.ts';
import { scaled, WARM_UPS } from './effort.ts';
import { type Load, loadOnce, pressEarly, RUNS, summary } from './first-figure.ts';
import { ALL_LESSONS_READ, storeProgress } from './learners.ts';
import { weightOf } from './page-weights.ts';

const PRACTICE = '/practice/';
/** These rounds are random, so `--once` plays only the newcomer's. */
const READER_ROUNDS = scaled(RUNS, 0);
const TARGETS = { ratio: 1.2, roundJsBytes: 1000 * SCRIPT_KB['practice round'] };

/** Runs in the page: starts the round unless the link opens a question, and taps the question's first target. */
async function tapFirstTarget(): Promise<void> {
  const until = async (selector: string): Promise<HTMLElement> => {
    for (;;) {
      const element = document.querySelector<HTMLElement>(selector);
      if (element) return element;
      await new Promise((resolve) =>
        new MutationObserver((_, observer) => resolve(observer.disconnect())).observe(document, {
          subtree: true,
          childList: true,
          attributeFilter: ['data-ready'],
        }),
      );
    }
  };
  if (!location.hash) (await until('[data-ready=true] .practice-start > button')).click();
  const target = await until('.picture-question input');
  const drawnMs = performance.now();
  target.click();
  await new Promise(requestAnimationFrame);
  setTimeout(() => console.log(`answered ${drawnMs} ${performance.now()}`));
}

async function puzzleLink(browser: Browser, base: string): Promise<string> {
  const page = await openPage(browser);
  await page.goto(base + PRACTICE);
  await page.locator('[data-ready=true] .practice-puzzle button').first().click();
  await page.locator('.picture-question').waitFor();
  const link = page.url();
  await page.close();
  return link;
}

/** Gives any answer to each question and rates each card, until the result is shown. */
async function playRound(page: Page): Promise<void> {
  const screen = page.locator('.question-screen');
  const button = screen.locator('.quiz-actions button').last();
  const result = page.locator('.practice-result');
  for (await button.waitFor(); !(await result.isVisible()); await button.or(result).waitFor()) {
    for (const option of (await screen.locator(':is([type=radio], [type=checkbox]):enabled').all()).slice(
      0,
      1,
    ))
      await option.check();
    for (const field of await screen.getByRole('textbox', { disabled: false }).all())
      if (await field.isEditable()) await field.fill('1');
    for (const [at, select] of (await screen.locator('select:enabled').all()).entries())
      await select.selectOption({ index: at + 1 });
    // A click at once on the same spot would count as a double click.
    await button.press('Enter');
  }
}

async function weighRound(browser: Browser, base: string, record: SavedProgress): Promise<number> {
  const page = await openPage(browser);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  await page.addInitScript(storeProgress(record));
  await page.goto(base + PRACTICE + START_FRAGMENT);
  await playRound(page);
  const { jsBytes } = await weightOf(PRACTICE, [...responses]);
  await page.close();
  return jsBytes;
}

/** A newcomer is always asked the same families. A learner who has read every lesson gets others in each round. */
async function weighRounds(browser: Browser, base: string) {
  const newcomer = await weighRound(browser, base, EMPTY_PROGRESS);
  const reader: number[] = [];
  for (let run = 0; run < READER_ROUNDS; run++)
    reader.push(await weighRound(browser, base, ALL_LESSONS_READ));
  return { largest: Math.max(newcomer, ...reader), newcomer, reader };
}

export function measurePractice(base: string) {
  return withBrowser(async (browser) => {
    const link = await puzzleLink(browser, base);
    const loads: Record<'tour' | 'puzzle' | 'button', Load[]> = { tour: [], puzzle: [], button: [] };
    for (let run = 0; run < WARM_UPS + RUNS; run++) {
      loads.tour.push(await loadOnce(browser, `${base}/tour/`, pressEarly));
      loads.puzzle.push(await loadOnce(browser, link, tapFirstTarget));
      loads.button.push(await loadOnce(browser, base + PRACTICE, tapFirstTarget));
    }
    const tour = summary(loads.tour);
    const [puzzle, button] = [summary(loads.puzzle), summary(loads.button)].map((result) => ({
      ...result,
      ratio: result.medianMs / tour.medianMs,
    }));
    return { targets: TARGETS, tour, puzzle, button, roundJsBytes: await weighRounds(browser, base) };
  });
}
