/** The availability calculator, used as a newcomer would. `typed-values.dom.test.tsx` has the rules of its fields. */
import { expect, type Locator, type Page } from '@playwright/test';
import { recordAnnouncements } from '../support/announcements.ts';
import { pressQuickly } from '../support/clock.ts';
import { test } from '../support/test.ts';
import { expandSection, openWidget, typeOver, waitForWidget } from '../support/widgets.ts';

const TOOL = 'tools/availability-calculator/';
const FIELDS = ['goal', 'per-year', 'mtbf', 'mttr'];

const field = (widget: Locator, name: string) => widget.locator(`input[id$="-${name}"]`);

/** Types key by key, so that the widget sees every prefix. */
async function type(page: Page, input: Locator, text: string): Promise<void> {
  await input.focus();
  await typeOver(page, text);
}

test("one entry gives the downtime on a phone's first screen", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const widget = await openWidget(page, `/${TOOL}`, 'calculator');
  await page.evaluate(() => scrollTo(0, 0));
  await type(page, field(widget, 'goal'), '99,95');
  await expect(field(widget, 'per-year')).toHaveValue(/^4,38.h$/);
  for (const name of FIELDS) await expect(field(widget, name)).toBeInViewport({ ratio: 1 });
});

test('typing after a click replaces the value, and Enter repeats the result', async ({ page }) => {
  const spoken = await recordAnnouncements(page);
  await page.clock.install();
  const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
  await field(widget, 'goal').click();
  await pressQuickly(page, '99.95');
  const result = expect.stringMatching(/up 99\.95.% of the time/);
  await expect.poll(() => spoken).toEqual([result]);
  await page.keyboard.press('Enter');
  await expect.poll(() => spoken).toEqual([result, result]);
});

test('a short link opens an availability, to which service hours and a chain are added', async ({ page }) => {
  const widget = await openWidget(page, `/en/${TOOL}#99,95%`, 'calculator');
  await expect(field(widget, 'per-year')).toHaveValue(/^4\.38.h$/);
  await expect(widget).not.toContainText(/before:|talk/);
  await page.evaluate(() => location.assign('#99.99'));
  await expect(field(widget, 'per-year')).toHaveValue(/^52\.6.min$/);
  await type(page, field(widget, 'goal'), '99.9');
  await expect(page).toHaveURL(/calculator\/#99\.9$/);
  await expandSection(widget, /^Downtime by period/);
  await field(widget, 'service').fill('Monday to Friday, 8 to 18');
  await page.reload();
  await expect(field(widget, 'per-year')).toHaveValue(/^2\.61.h$/);
  await widget.getByRole('button', { name: 'Use 24/7' }).click();
  await expect(page).toHaveURL(/calculator\/#99\.9$/);
  await field(widget, 'per-month').fill('13 min');
  await field(widget, 'service').fill('Mon-Fri 8-18');
  await expect(field(widget, 'goal')).toHaveValue('99.9003');
  await expect(widget.locator('.calc-chain')).toContainText('around the clock');
  await page.setViewportSize({ width: 1366, height: 768 });
  await expandSection(widget, /^Reach an availability target/);
  await widget.getByRole('link', { name: /combined availability/ }).click();
  const chain = await waitForWidget(page, 'block-builder');
  await expect(chain).toContainText(/Firewall.*99\.30/s);
  await expect(chain.locator('.widget-head')).not.toContainText('UPS');
  for (const part of [chain.locator('.bb-total'), field(chain, 'a')])
    await expect(part).toBeInViewport({ ratio: 1 });
});

test.describe('the scale', () => {
  test.use({ hasTouch: true, viewport: { width: 1366, height: 768 } });

  test('is clicked, dragged and tapped', async ({ page }) => {
    const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
    await expandSection(widget, /^Reach an availability target/);
    const track = await widget.locator('.ruler-track').boundingBox();
    if (!track) throw new Error('The scale is not shown.');
    const at = (nines: number) =>
      [track.x + (track.width * (nines - 2)) / 4, track.y + track.height / 2] as const;
    await page.mouse.click(...at(3));
    await expect(field(widget, 'goal')).toHaveValue('99.9');
    await page.mouse.down();
    await page.mouse.move(...at(5), { steps: 8 });
    await page.mouse.up();
    await expect(field(widget, 'goal')).toHaveValue('99.999');
    await expect(widget.locator('.calc-availability .calc-before')).toHaveText(/99\.9.%/);
    await page.touchscreen.tap(...at(3.3));
    await expect(field(widget, 'goal')).toHaveValue('99.95');
    await widget.getByRole('button', { name: /^Basic/ }).tap();
    await expect(field(widget, 'per-year')).toHaveValue(/^43\.8.h$/);
  });
});

test('the slide steps through three cases, and gives away neither failover time nor data loss', async ({
  page,
}) => {
  await page.goto('/en/presenter/modules/?deck=M2&view=audience#slide-l2-1');
  const widget = await waitForWidget(page, 'calculator-offers');
  for (const [at, downtime] of [/^2\.67.h$/, /^16.h$/, /^52\.6.min$/].entries()) {
    if (at > 0) await page.keyboard.press('ArrowRight');
    await expect(field(widget, 'per-year')).toHaveValue(downtime);
    await expect(widget.locator('.calc-bar:visible')).toHaveCount(at + 1);
    await expect(widget.locator('.calc-bar').nth(at)).toHaveText(downtime);
    await expect(widget.locator(':is(.calc-outages, .calc-before):visible')).toHaveCount(0);
    await expect(widget).not.toContainText(/failover|data loss/i, { useInnerText: true });
  }
  await expect(field(widget, 'mttr')).toHaveValue('2.62');
  await field(widget, 'mttr').fill('24');
  await expect(widget.locator('.calc-outages')).toBeInViewport({ ratio: 1 });
});
