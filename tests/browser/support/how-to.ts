/** What holds for the page of every how-to guide. */
import { expect, type Page } from '@playwright/test';
import { EXAMPLE_NAME } from '../../../src/course/how-to/names.ts';
import { guideOf } from '../../../src/site/exercises/catalog.ts';
import { CATALOG } from '../../../src/site/exercises/index.ts';

export const GUIDES = CATALOG.flatMap((entry) => guideOf(entry) ?? []);
export const CONTROLS = ':is(.names, .guide-command) :is(input, select, button):visible';

/** Runs in the page: gives every answer, and lists the checks that one of them takes out of reach. */
function checksHiddenByAnswers(): string[] {
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const checks = all('.guide-stop').filter((check) => check.checkVisibility());
  return all('main option').flatMap((option) => {
    option.selected = true;
    option.parentElement.dispatchEvent(new Event('input', { bubbles: true }));
    for (const fold of all('.guide-other')) fold.open = true;
    return checks.filter((check) => !check.checkVisibility()).map((check) => check.textContent);
  });
}

/** Changes the guide's answers, so call it last. */
export async function expectUsableGuide(page: Page): Promise<void> {
  expect((await page.locator('.own-command').allTextContents()).join()).not.toMatch(EXAMPLE_NAME);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator(CONTROLS)).toHaveCount(0);
  await expect(page.locator('.guide-practise .button')).toBeHidden();
  await page.emulateMedia({ media: null });
  expect(await page.evaluate(checksHiddenByAnswers)).toEqual([]);
}
