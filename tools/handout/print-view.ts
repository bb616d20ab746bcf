/** Opens the slides in a browser, to print them or to save them as a PowerPoint file. */
import type { Page } from '@playwright/test';
import { type Lang, languageFolder } from '#i18n/language.ts';
import { type Addresses, replaceLocalLinks } from '#presenter/powerpoint/local-links.ts';

/** The print views of the handout, relative to a language's root. */
export const PRINT_VIEWS = {
  allSlides: 'presenter/modules/?view=print&deck=all',
  webinar: 'presenter/webinar/?view=print',
} as const;

export interface PrintViewOptions extends Addresses {
  readonly lang: Lang;
}

const PREPARE_TIMEOUT_MS = 120_000;
const SAVE_TIMEOUT_MS = 240_000;

async function enterAddress(page: Page, address: string | undefined): Promise<void> {
  if (address)
    await page.addInitScript((value) => localStorage.setItem('quorate.presenter.address', value), address);
}

/** Opens a print view with its notes, and waits for the demo's stills. */
export async function openPrintView(page: Page, view: string, options: PrintViewOptions): Promise<void> {
  const { site, lang, address } = options;
  await enterAddress(page, address);
  await page.goto(site + languageFolder(lang) + view);
  await page.locator('.print-bar .button:enabled').waitFor({ timeout: PREPARE_TIMEOUT_MS });
  const problem = await page.locator('.print-bar').getAttribute('data-failed');
  if (problem) throw new Error(problem);
  await page.locator('.print-bar input').check();
  await page.locator('[data-print="notes"]').waitFor();
  if (address) await page.locator('.course-code figure').first().waitFor();
  await page.evaluate(replaceLocalLinks, options);
  await page.evaluate(() => document.fonts.ready);
}

/** Saves the webinar with the button on the presenter's page, and returns the path of the downloaded file. */
export async function savePowerPoint(page: Page, { site, lang, address }: PrintViewOptions): Promise<string> {
  await enterAddress(page, address);
  await page.goto(`${site}${languageFolder(lang)}presenter/`);
  const download = page.waitForEvent('download', { timeout: SAVE_TIMEOUT_MS });
  await page.locator('astro-island:not([ssr]) [data-action="powerpoint"]').click();
  return (await download).path();
}
