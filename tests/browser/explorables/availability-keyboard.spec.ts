import { expect } from '@playwright/test';
import { test } from '../support/test.ts';
import { openWidget, resetWidget, showMore, tabTo, typeOver, waitForWidget } from '../support/widgets.ts';

test('calculator: a target availability entered by keyboard gives the required MTTR', async ({ page }) => {
  const widget = await openWidget(page, '/availability/formula/', 'calculator');
  await tabTo(page, widget.getByRole('textbox', { name: 'Verfügbarkeit' }));
  await typeOver(page, '99.95');
  await expect(widget).toContainText(/Die MTBF bleibt, die MTTR folgt.*höchstens 13,1.Stunden/);
  await expect(page).toHaveURL(/goal:0\.9995/);
  await page.reload();
  await waitForWidget(page, 'calculator');
  await expect(widget.getByRole('textbox', { name: 'MTTR' })).toHaveValue('13,1');
  await tabTo(page, widget.getByRole('button', { name: 'Weitere Aktionen' }));
  await page.keyboard.press('Enter');
  await tabTo(page, widget.getByRole('button', { name: 'Zurücksetzen' }));
  await page.keyboard.press('Enter');
  await expect(widget).toContainText(/99,9696.%/);
});

test('calculator: buttons, typing and the scale each show the previous value for comparison', async ({
  page,
}) => {
  const widget = await openWidget(page, '/en/availability/formula/', 'calculator');
  const expectDowntime = async (now: RegExp, before: string) => {
    await expect(widget.getByRole('textbox', { name: 'Downtime per year' })).toHaveValue(now);
    await expect(widget.locator('.calc-year .calc-before')).toHaveText(before);
  };
  for (const name of ['Double the MTBF', 'Halve the MTTR']) {
    await widget.getByRole('button', { name }).press('Enter');
    await expectDowntime(/^1\.33.h$/, 'before: 2.67 h');
  }

  await tabTo(page, widget.getByRole('textbox', { name: 'MTTR' }), 'Shift+Tab');
  await typeOver(page, '1 h 30 min');
  await expectDowntime(/^30.min$/, 'before: 1.33 h');

  const scale = widget.getByRole('slider');
  await tabTo(page, scale, 'Shift+Tab');
  for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
  await expect(scale).toHaveAttribute('aria-valuetext', /^99\.5.%, 43\.8.h/);
  await expectDowntime(/^43\.8.h$/, 'before: 30 min');
});

test('nines ruler: availability and period can be changed by keyboard', async ({ page }) => {
  const widget = await openWidget(page, '/availability/table/', 'nines-ruler');
  const ruler = widget.getByRole('slider');
  await tabTo(page, ruler);
  await page.keyboard.press('ArrowRight');
  await expect(ruler).toHaveAttribute('aria-valuetext', /99,902.%, 8,58.h im Jahr/);
  await showMore(widget);
  await tabTo(page, widget.getByRole('radio', { name: 'Jahr' }));
  await page.keyboard.press('ArrowRight');
  await expect(widget.getByRole('radio', { name: 'Monat' })).toBeChecked();
  await tabTo(page, widget.getByRole('button', { name: /99,999/ }), 'Shift+Tab');
  await page.keyboard.press('Space');
  await expect(widget).toContainText(/99,999.% erlauben im Monat 26,3.s Ausfall/);
});

test('timeline: outages are added, edited and removed by keyboard', async ({ page }) => {
  const widget = await openWidget(page, '/availability/formula/', 'timeline-scale');
  await showMore(widget);
  await tabTo(page, widget.getByRole('button', { name: 'Ausfall hinzufügen' }));
  await page.keyboard.press('Enter');
  const length = widget.getByRole('textbox', { name: 'Ausfall 2: Dauer' });
  await expect(length).toHaveValue('4');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Shift+Tab');
  await expect(length).toBeFocused();
  await typeOver(page, '90 min');
  await expect(widget).toContainText(/2 Ausfälle: A.=.89,55.%/);
  await page.keyboard.press('Tab');
  await expect(length).toHaveValue('90');
  await expect(widget.getByRole('combobox', { name: 'Ausfall 2: Dauer: Einheit' })).toHaveValue('min');
  await tabTo(page, widget.getByRole('button', { name: 'Ausfall 2 entfernen' }));
  await page.keyboard.press('Enter');
  await expect(widget).toContainText(/1 Ausfall: A.=.90,91.%/);
});

test('builder: a second switch is built by keyboard alone', async ({ page }) => {
  const widget = await openWidget(page, '/availability/series-parallel/', 'block-builder');
  await tabTo(page, widget.getByRole('button', { name: /^Switch 99/ }));
  await page.keyboard.press('Enter');
  await tabTo(page, widget.getByRole('button', { name: '„Switch“ verdoppeln' }), 'Shift+Tab');
  await page.keyboard.press('Enter');
  await expect(widget).toContainText(/Der Dienst ist zu 99,84.% verfügbar und steht 14.h im Jahr/);
  await showMore(widget);
  await tabTo(page, widget.getByRole('button', { name: 'Nach vorn' }));
  await page.keyboard.press('Enter');
  await expect(widget).toContainText('„Switch“ ist ausgewählt und steht an Stelle 2 von 6');
  await expect(widget.getByRole('button', { name: /^parallel/ })).toHaveCount(0);
  await tabTo(page, widget.getByRole('button', { name: 'Entfernen' }));
  await page.keyboard.press('Enter');
  await expect(widget).toContainText(/zu 99,79.% verfügbar/);
});

test('bet: placed, restored after a reload, changed and deleted by keyboard', async ({ page }) => {
  const widget = await openWidget(page, '/en/getting-started/arriving/', 'wager');
  await tabTo(page, widget.getByRole('textbox').first());
  for (const guess of ['2.5 min', 'None']) {
    await page.keyboard.type(guess);
    await page.keyboard.press('Tab');
  }
  await page.keyboard.press('Enter');
  await expect(widget).toContainText('Your bet is saved');
  await expect(widget).toContainText(/The downtime was 72.s longer than your bet/);
  await page.reload();
  const again = await openWidget(page, '/en/getting-started/arriving/', 'wager');
  await expect(again).toContainText('This is your saved bet');
  await expect(again.getByRole('row', { name: /Two servers/ })).toContainText(/bet: 2\.5.min.*bet: 0.s/);
  await tabTo(page, again.getByRole('button', { name: 'Change your bet' }));
  await page.keyboard.press('Enter');
  await expect(again.getByRole('textbox').first()).toHaveValue(/2\.5.min/);
  await resetWidget(again);
  await tabTo(page, page.getByRole('dialog').getByRole('button', { name: /^Delete/ }));
  await page.keyboard.press('Enter');
  await expect(again).toContainText('Your bet has been deleted');
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('dual-node');
});
