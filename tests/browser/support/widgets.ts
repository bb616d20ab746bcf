import { expect, type Locator, type Page } from '@playwright/test';

/** Opens a page and waits until the widget has hydrated. */
export async function openWidget(page: Page, url: string, id: string): Promise<Locator> {
  await page.goto(url);
  return waitForWidget(page, id);
}

/** Opens the “In depth” section or the figure’s “More controls” that the widget is in, if there is one. */
async function revealWidget(page: Page, id: string): Promise<void> {
  for (const section of await page.locator(`details:is(.in-depth, .live-more):has(#${id})`).all())
    await section.evaluate((details) => details.setAttribute('open', ''));
}

/** Scrolls to a widget and waits until it has hydrated. */
export async function waitForWidget(page: Page, id: string): Promise<Locator> {
  const widget = page.locator(`#${id}`);
  await revealWidget(page, id);
  await widget.scrollIntoViewIfNeeded();
  await expect(page.locator(`astro-island:not([ssr]) #${id}`)).toHaveCount(1);
  return widget;
}

/**
 * Returns a function that calls `read` on the element in the page. It looks the element up again only if the page has
 * replaced it, because a lookup by role takes longer than a key press.
 */
export async function probe<T>(element: Locator, read: (node: Element) => T): Promise<() => Promise<T>> {
  // One function, so that each call takes one round trip.
  const readIfConnected = new Function('node', `return node.isConnected && [(${read})(node)];`) as (
    node: Element,
  ) => [T] | false;
  let handle = await element.elementHandle();
  return async () => {
    const result = await handle.evaluate(readIfConnected);
    if (result) return result[0];
    handle = await element.elementHandle();
    return handle.evaluate(read);
  };
}

/** Presses Tab or Shift+Tab until the element has the focus. Fails if the keyboard does not reach it. */
export async function tabTo(page: Page, element: Locator, key = 'Tab'): Promise<void> {
  const isFocused = await probe(element, (node) => node === document.activeElement);
  for (let presses = 0; presses < 300; presses++) {
    if (await isFocused()) return;
    await page.keyboard.press(key);
  }
  expect(await isFocused(), 'the keyboard reaches it').toBe(true);
}

/** Replaces the text of the focused field. */
export async function typeOver(page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type(text);
}

/** Fails when the widget's stage has to be scrolled sideways. */
export async function expectStageFits(widget: Locator): Promise<void> {
  const excess = await widget
    .locator('.widget-stage')
    .evaluate((stage) => stage.scrollWidth - stage.clientWidth);
  expect(excess).toBeLessThanOrEqual(0);
}

/** Expands the collapsed section with this title, by keyboard. */
export async function expandSection(widget: Locator, title: RegExp): Promise<void> {
  await widget.locator('details:not([open]) > summary').filter({ hasText: title }).press('Enter');
}

/** Chooses an action from the widget's menu, by keyboard. */
export async function chooseWidgetAction(widget: Locator, name: string | RegExp): Promise<void> {
  await widget.locator('.widget-menu > button').press('Enter');
  await widget.locator('.widget-menu .menu-items').getByRole('button', { name }).press('Enter');
}
