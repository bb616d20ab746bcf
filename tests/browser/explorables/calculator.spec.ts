/** The availability calculator, used as a newcomer would, and the shared fields' handling of rejected input. */
import { expect, type Locator, type Page } from '@playwright/test';
import { LANGUAGES } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import { openWidget, resetWidget, showMore, typeOver, waitForWidget } from '../support/widgets.ts';

const TOOL = 'tools/availability-calculator/';
const FIELDS = ['goal', 'per-year', 'per-month', 'mtbf', 'mttr'];

const field = (widget: Locator, name: string) => widget.locator(`input[id$="-${name}"]`);

const valuesOf = (widget: Locator) =>
  Promise.all(FIELDS.map(async (name) => (await field(widget, name).inputValue()).replace(/\s/g, ' ')));

/** Types key by key, so that the widget sees every prefix. */
async function type(page: Page, input: Locator, text: string): Promise<void> {
  await input.focus();
  await typeOver(page, text);
}

for (const { lang, root } of LANGUAGES)
  test(`one entry in the first field gives the downtime on a phone's first screen, in ${lang}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const widget = await openWidget(page, root + TOOL, 'calculator');
    await page.evaluate(() => scrollTo(0, 0));
    for (const typed of ['99,95 %', '99.95%', '99,95', '99.95', '0,9995']) {
      await type(page, widget.getByRole('textbox').first(), '99');
      await type(page, widget.getByRole('textbox').first(), typed);
      await expect(field(widget, 'per-year')).toHaveValue(/^4[,.]38.h$/);
      await expect(field(widget, 'per-month')).toHaveValue(/^21[,.]9.min$/);
    }
    for (const name of FIELDS) await expect(field(widget, name)).toBeInViewport({ ratio: 1 });
  });

test('typing after a click replaces the value that the field had', async ({ page }) => {
  const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
  await field(widget, 'goal').click();
  await page.keyboard.type('99.95');
  await expect(field(widget, 'per-year')).toHaveValue(/^4\.38.h$/);
});

test('each value can be entered, and the one that follows is marked', async ({ page }) => {
  const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
  for (const [name, typed, values, follows] of [
    ['per-year', '8.76 h', ['99.9', '8.76 h', '43.8 min', '3', '26.3'], /MTTR/],
    ['per-month', '4.38 min', ['99.99', '52.6 min', '4.38 min', '3', '2.62'], /MTTR/],
    ['mttr', '1 h', ['99.99', '52.6 min', '4.38 min', '1.15', '1'], /MTBF/],
    ['mtbf', '999 h', ['99.9', '8.76 h', '43.8 min', '999', '1'], /Availability/],
  ] as const) {
    await type(page, field(widget, name), typed);
    await page.keyboard.press('Enter');
    await expect.poll(() => valuesOf(widget)).toEqual(values);
    await expect(widget.getByRole('radio', { checked: true })).toHaveAccessibleName(follows);
  }
  await widget.getByRole('radio', { name: /MTBF/ }).check();
  await type(page, field(widget, 'mttr'), '2');
  await expect.poll(() => valuesOf(widget)).toEqual(['99.9', '8.76 h', '43.8 min', '83.3', '2']);
});

test('retyping the value shown is an entry, and passing through a field is not', async ({ page }) => {
  const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
  await type(page, field(widget, 'goal'), '99.95');
  await type(page, field(widget, 'mtbf'), '3');
  await expect(widget.locator('.calc-before')).toHaveCount(0);
  await field(widget, 'goal').focus();
  await page.keyboard.press('Tab');
  await type(page, field(widget, 'mttr'), '24');
  await expect(field(widget, 'goal')).toHaveValue('99.9088');
});

test('a short link opens an availability, to which service hours and a chain are added', async ({ page }) => {
  const widget = await openWidget(page, `/en/${TOOL}#99,95%`, 'calculator');
  await expect(field(widget, 'per-year')).toHaveValue(/^4\.38.h$/);
  await expect(widget).not.toContainText(/before|talk|Ceph/);
  await page.evaluate(() => location.assign('#99.99'));
  await expect(field(widget, 'per-year')).toHaveValue(/^52\.6.min$/);
  await type(page, field(widget, 'goal'), '99.9');
  await expect(page).toHaveURL(/calculator\/#99\.9$/);
  await type(page, field(widget, 'service'), 'Monday to Friday, 8 to 18');
  await page.reload();
  await expect(field(widget, 'per-year')).toHaveValue(/^2\.61.h$/);
  await widget.getByRole('button', { name: 'Use 24/7' }).click();
  await expect(page).toHaveURL(/calculator\/#99\.9$/);
  await type(page, field(widget, 'per-month'), '13 min');
  await type(page, field(widget, 'service'), 'Mon-Fri 8-18');
  await expect(field(widget, 'goal')).toHaveValue('99.9003');
  await expect(widget.locator('.calc-chain')).toContainText('around the clock');
  await page.setViewportSize({ width: 1366, height: 768 });
  await widget.getByRole('link', { name: /chain of components/ }).click();
  const chain = await waitForWidget(page, 'block-builder');
  await expect(chain).toContainText(/Firewall.*99\.30/s);
  await expect(chain.locator('.widget-head')).not.toContainText('UPS');
  for (const part of [chain.locator('.bb-total'), field(chain, 'a')])
    await expect(part).toBeInViewport({ ratio: 1 });
});

test('rejected input changes nothing, although its first characters were valid', async ({ page }) => {
  const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
  const initial = await valuesOf(widget);
  for (const [name, typed, message] of [
    ['mtbf', '99,95 %', /percentage in the field “Availability”.*remains 3.yr/],
    ['mttr', '5 min x', /remains 8.h/],
    ['goal', '100', /less than 100.%.*remains 99\.9696.%/],
    ['per-year', '400 d', /less than 1.yr.*remains 2\.67.h/],
    ['per-month', '3:20', /“3:20 h” or “3:20 min”.*remains 13\.3.min/],
    ['per-month', '12 apples', /“apples”.*remains 13\.3.min/],
  ] as const) {
    await resetWidget(widget);
    await type(page, field(widget, name), typed);
    await field(widget, name).blur();
    await expect(field(widget, name)).toHaveAccessibleDescription(message);
    expect(await valuesOf(widget)).toEqual(initial.with(FIELDS.indexOf(name), typed));
    await expect(widget.locator('.calc-before')).toHaveCount(0);
    await expect(page).toHaveURL(/find:availability,mtbf:3a,mttr:8h$/);
  }
});

test('typing over an accepted entry falls back to that entry', async ({ page }) => {
  const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
  await type(page, field(widget, 'goal'), '99,95 %');
  await type(page, field(widget, 'goal'), '99,9x');
  await expect(field(widget, 'goal')).toHaveAccessibleDescription(/remains 99\.95.%/);
  await expect(field(widget, 'per-year')).toHaveValue(/^4\.38.h$/);
});

test('the fields of other widgets restore their value too', async ({ page }) => {
  const widget = await openWidget(page, '/en/availability/formula/', 'timeline-scale');
  await showMore(widget);
  const length = widget.getByRole('textbox', { name: 'Outage 1: duration' });
  await type(page, length, '25 min!');
  await expect(length).toHaveAccessibleDescription(/remains 10.h/);
  await expect(widget).toContainText(/1 outage: A.=.90\.91.%/);
});

test.describe('the scale', () => {
  test.use({ hasTouch: true, viewport: { width: 1366, height: 768 } });

  test('is clicked, dragged and tapped', async ({ page }) => {
    const widget = await openWidget(page, `/en/${TOOL}`, 'calculator');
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
    await expect(widget.locator(':is(.calc-formula, .calc-before):visible')).toHaveCount(0);
    await expect(widget).not.toContainText(/failover|data loss/i, { useInnerText: true });
  }
  await expect(field(widget, 'mttr')).toHaveValue('2.62');
  await field(widget, 'mttr').fill('24');
  await expect(widget.locator('.calc-formula')).toBeInViewport({ ratio: 1 });
});

test('the cards are labelled as examples, and a percentage in a time field is sent to its own field', async ({
  page,
}) => {
  const calculator = await openWidget(page, '/availability/formula/', 'calculator');
  await expect(calculator.locator('.calc-examples')).toContainText(/Beispiele.*3.Jahre.*8.Stunden.*ersetzt/);
  for (const id of ['mtbf', 'mttr', 'per-year', 'per-month']) {
    await field(calculator, id).fill('99,95 %');
    await expect(field(calculator, id)).toHaveAccessibleDescription(/im Feld „Verfügbarkeit“/);
  }
});
