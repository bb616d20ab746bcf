/** The course on an intranet address without TLS, where browsers withhold the secure-context APIs. */
import { expect, test } from '@playwright/test';
import { INTRANET_HOST } from '#tools/browser/chromium.ts';
import { button } from './support/buttons.ts';
import { chooseWidgetAction, waitForWidget } from './support/widgets.ts';

function insecure(path: string, baseURL: string | undefined): string {
  const url = new URL(path, baseURL);
  url.hostname = INTRANET_HOST;
  return url.href;
}

test('both decks work in two windows on plain http', async ({ page, context, baseURL }) => {
  const errors: Error[] = [];
  context.on('weberror', (error) => errors.push(error.error()));
  const audience = await context.newPage();
  for (const deck of ['deck/?deck=talk', 'modules/?deck=M2']) {
    await page.goto(insecure(`/en/presenter/${deck}&view=speaker`, baseURL));
    await audience.goto(insecure(`/en/presenter/${deck}&view=audience`, baseURL));
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    const next = await page.locator('.slide[data-place="next"]').getAttribute('id');
    await button(page, 'Next').click();
    await expect(audience.locator(`#${next} .slide-sheet`)).toBeInViewport({ ratio: 0.999 });
  }
  expect(errors).toEqual([]);
});

test('copying a link works on plain http, and the offline copy reports that it needs HTTPS', async ({
  page,
  baseURL,
}) => {
  await page.goto(insecure('/en/availability/table/', baseURL));
  const widget = await waitForWidget(
    page,
    (await page.locator('[data-embed]').first().getAttribute('id')) ?? '',
  );
  await chooseWidgetAction(widget, 'Copy link');
  await expect(widget.locator('.widget-copied')).toContainText('Link copied');

  await page.goto(insecure('/en/presenter/', baseURL));
  await expect(page.locator('[data-copy=en][data-status=insecure]')).toContainText('HTTPS');
  await page.getByLabel('Your contact').press('ControlOrMeta+v');
  await expect(page.getByLabel('Your contact')).toHaveValue(/intranet\.test.*availability\/table/);
});
