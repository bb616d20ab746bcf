import { expect } from '@playwright/test';
import { test } from '../support/test.ts';
import { openWidget } from '../support/widgets.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

test('an outage is drawn and moved with the mouse', async ({ page }) => {
  const widget = await openWidget(page, '/embed/timeline-scale/', 'timeline-scale');
  const strip = widget.locator('.tl-draw');
  await strip.scrollIntoViewIfNeeded();
  const box = await strip.boundingBox();
  const drag = async (fromHour: number, toHour: number) => {
    const at = (hour: number) => [box.x + (box.width * hour) / 110, box.y + box.height / 2] as const;
    await page.mouse.move(...at(fromHour));
    await page.mouse.down();
    await page.mouse.move(...at(toHour), { steps: 4 });
    await page.mouse.up();
  };
  await drag(10, 20);
  await expect(widget.getByRole('textbox', { name: 'Ausfall 2: Beginn' })).toHaveValue('10');
  await expect(widget.getByRole('textbox', { name: 'Ausfall 2: Dauer' })).toHaveValue('10');
  await drag(15, 25);
  await expect(widget.getByRole('textbox', { name: 'Ausfall 2: Beginn' })).toHaveValue('20');
  await expect(widget).toContainText(/2 Ausfälle.*81,82.%/);
});

test('a block is dragged beside another one', async ({ page }) => {
  const widget = await openWidget(page, '/embed/block-builder/', 'block-builder');
  const names = widget.locator('.bb-block .bb-name');
  await expect(names).toHaveText(['USV', 'Switch', 'Server', 'Hypervisor', 'Gast/App']);
  const block = (name: RegExp) => widget.getByRole('listitem').filter({ hasText: name });
  await block(/^Gast/).dragTo(block(/^USV/), { targetPosition: { x: 4, y: 4 } });
  await expect(names).toHaveText(['Gast/App', 'USV', 'Switch', 'Server', 'Hypervisor']);
});

test('the crash is dragged along the hour of replication', async ({ page }) => {
  const widget = await openWidget(page, '/en/embed/replication/', 'replication');
  const crash = widget.getByRole('slider', { name: 'Crash at' });
  await expect(crash).not.toHaveValue('0');
  await widget.getByRole('img', { name: /One hour of replication/ }).hover();
  await page.mouse.down();
  await page.mouse.move(0, 400);
  await page.mouse.up();
  await expect(crash).toHaveValue('0');
});
