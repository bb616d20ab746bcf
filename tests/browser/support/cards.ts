import { expect, type Page } from '@playwright/test';

/** Gives some complete answer, probably a wrong one, to the missed question on the flash card. */
export async function answerCard(page: Page): Promise<void> {
  const form = page.locator('.cards .question');
  await expect(form).toBeVisible();
  for (const field of await form.locator('input[type="text"]').all()) await field.fill('1');
  for (const [at, list] of (await form.locator('select').all()).entries())
    await list.selectOption({ index: at + 1 });
  const options = form.locator('input[data-digit]');
  if ((await options.count()) > 0) await options.first().check();
  await form.locator('button[type="submit"]').press('Enter');
  await expect(form).toHaveAttribute('data-verdict', /right|wrong/);
}
