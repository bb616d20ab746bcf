import { expect } from '@playwright/test';
import { recordAnnouncements } from '../support/announcements.ts';
import { test } from '../support/test.ts';
import { openWidget, showMore } from '../support/widgets.ts';

test('invalid input stays in the field when its unit is changed', async ({ page }) => {
  const widget = await openWidget(page, '/availability/formula/', 'calculator');
  const field = widget.getByRole('textbox', { name: 'MTTR' });
  await field.fill('acht');
  await widget.getByRole('combobox', { name: '(MTTR): Einheit' }).selectOption('min');
  await expect(field).toHaveValue('acht');
  await expect(field).toHaveAttribute('aria-invalid', 'true');
  await expect(widget).toContainText(/gilt weiter 8.min/);
  await field.fill('30');
  await expect(widget).toContainText(/MTTR 30.min/);
  await field.fill('1,2 Mio. h');
  await widget.getByRole('combobox', { name: '(MTTR): Einheit' }).selectOption('a');
  await expect(field).toHaveAccessibleDescription(/größte mögliche Wert.*gilt weiter 1\.200\.000.h/);
});

test('an outage is drawn and moved with the mouse', async ({ page }) => {
  const widget = await openWidget(page, '/availability/formula/', 'timeline-scale');
  await showMore(widget);
  const strip = widget.locator('.tl-draw');
  await strip.scrollIntoViewIfNeeded();
  const box = await strip.boundingBox();
  if (!box) throw new Error('the time line has no place on the page');
  const y = box.y + box.height / 2;
  const at = (hours: number) => box.x + (box.width * hours) / 110;
  await page.mouse.move(at(10), y);
  await page.mouse.down();
  await page.mouse.move(at(15), y, { steps: 4 });
  await page.mouse.move(at(20), y, { steps: 4 });
  await page.mouse.up();
  await expect(widget.getByRole('textbox', { name: 'Ausfall 2: Beginn' })).toHaveValue('10');
  await expect(widget.getByRole('textbox', { name: 'Ausfall 2: Dauer' })).toHaveValue('10');
  await page.mouse.move(at(15), y);
  await page.mouse.down();
  await page.mouse.move(at(25), y, { steps: 8 });
  await page.mouse.up();
  await expect(widget.getByRole('textbox', { name: 'Ausfall 2: Beginn' })).toHaveValue('20');
  await expect(widget).toContainText(/2 Ausfälle: A.=.81,82.%/);
});

test('a block is dragged beside another one', async ({ page }) => {
  const widget = await openWidget(page, '/availability/series-parallel/', 'block-builder');
  const names = () => widget.locator('.bb-block .bb-name').allInnerTexts();
  expect(await names()).toEqual(['USV', 'Switch', 'Server', 'Hypervisor', 'Gast/App']);
  const block = (name: RegExp) => widget.getByRole('listitem').filter({ hasText: name });
  await block(/^Gast/).dragTo(block(/^USV/), { targetPosition: { x: 4, y: 4 } });
  await expect.poll(names).toEqual(['Gast/App', 'USV', 'Switch', 'Server', 'Hypervisor']);
});

test('a damaged or newer stored bet shows a notice and is not overwritten', async ({ page }) => {
  for (const [stored, said] of [
    ['v1|scribble', /beschädigt/],
    ['v9|later', /neueren Version/],
  ] as const) {
    await page.addInitScript((text) => {
      localStorage.clear();
      localStorage.setItem('quorate.wager', text);
    }, stored);
    const widget = await openWidget(page, '/getting-started/arriving/', 'wager');
    await expect(widget).toContainText(said);
    await expect(widget.getByRole('textbox')).toHaveCount(2);
    expect(await page.evaluate(() => localStorage.getItem('quorate.wager'))).toBe(stored);
  }
});

test('a stored bet on all three architectures loads with all six values', async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('quorate.wager', 'v1|single-node:8h,0s|dual-node:7min,13s|ceph:1min,0s'),
  );
  const widget = await openWidget(page, '/en/getting-started/arriving/', 'wager');
  await expect(widget.getByRole('cell', { name: /your bet/ })).toHaveCount(6);
  await widget.getByRole('button', { name: 'Change your bet' }).click();
  await expect(widget.getByRole('textbox')).toHaveCount(6);
});

test('a bet stays on the page when the browser refuses to store it', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new Error('refused');
    };
  });
  const widget = await openWidget(page, '/getting-started/arriving/', 'wager');
  for (let index = 0; index < 2; index++) await widget.getByRole('textbox').nth(index).fill('1 min');
  await widget.getByRole('button', { name: 'Wette abgeben' }).click();
  await expect(widget).toContainText('erlaubt kein Speichern');
  await expect(widget.getByRole('cell', { name: /Ihre Wette: 1.min/ })).toHaveCount(2);
});

test('the live region updates only after input pauses', async ({ page }) => {
  const spoken = await recordAnnouncements(page);
  const widget = await openWidget(page, '/availability/table/', 'nines-ruler');
  const live = widget.locator('.widget-happened [aria-live="off"]');
  const before = await live.innerText();
  await widget.getByRole('slider').focus();
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowLeft');
  expect(await live.innerText()).toBe(before);
  await expect(live).toContainText(/99,888.%/);
  await expect.poll(() => spoken).toEqual([expect.stringMatching(/99,888.%/)]);
});
