import { expect, type Page } from '@playwright/test';
import { test } from '../support/test.ts';
import { openWidget, waitForWidget } from '../support/widgets.ts';

/** A4 in points. */
const A4 = /\/MediaBox \[0 0 59[45]\.\d+ 84[12]\.\d+\]/;
const LOGO = `data:image/svg+xml,${encodeURIComponent('<svg xmlns="http://www.w3.org/2000/svg" width="400" height="400"/>')}`;
/** The longest texts: Ceph, a link that cannot keep up, all prices and many assumptions. */
const FULLEST =
  'vms:200,ram:4096,tb:200,rto:5,rpo:15,gbit:1,dataGrowthPercent:35,memoryGrowthPercent:10,backupHours:12,replacementHours:120,dailyChangePercent:20,bays:12,' +
  'price1:120000~Euro,price2:240000~Euro,price3:360000~Euro,hourlyCost:15000~Euro';

async function expectOnePage(page: Page): Promise<void> {
  const paper = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
  expect(paper.match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
  expect(paper).toMatch(A4);
  expect(paper).toMatch(/\/URI \(http.*#plan\?plan=vms:/);
}

test.use({ viewport: { width: 1366, height: 768 } });

test('the landing page leads to a plan, and the plan to its failover', async ({ page }) => {
  await page.goto('/en/');
  await page.getByRole('link', { name: 'Plan a cluster' }).click();
  await waitForWidget(page, 'plan');
  await page.getByRole('textbox', { name: 'Data of all VMs' }).fill('1,5 TB');
  const recommended = page.locator('[data-recommended=true]');
  await expect(recommended).toContainText(/2.×.3\.84.TB/);
  await expect(recommended.locator('[data-row=loss]')).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: 'Simulate a failure' }).click();
  await expect(page.locator('[data-node=PMX1]')).toHaveAttribute('data-power', 'off');
  await expect(page.locator('[data-node=PMX2]')).toHaveAttribute('data-power', 'on');
});

for (const folder of ['/', '/en/'])
  test(`the proposal of ${folder} is one A4 page`, async ({ page }) => {
    await openWidget(page, `${folder}tools/plan-a-cluster/`, 'plan');
    await page.evaluate((logo) => {
      localStorage.setItem('quorate.presenter.company', 'A company with a long name '.repeat(3));
      localStorage.setItem('quorate.presenter.logo', logo);
    }, LOGO);
    await page.locator('.plan-option summary').first().click();
    await expectOnePage(page);
    await page.evaluate((fields) => location.assign(`#?plan=${fields}`), FULLEST);
    await expect(page.locator('[data-recommended=true]')).toContainText('Ceph');
    await expectOnePage(page);
  });

test('a phone shows the recommended architecture first', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  await openWidget(page, '/tools/plan-a-cluster/', 'plan');
  const tops = await page
    .locator('.plan-option')
    .evaluateAll((cards) => cards.map((card) => card.getBoundingClientRect().top));
  expect(tops.indexOf(Math.min(...tops))).toBe(1);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
});
