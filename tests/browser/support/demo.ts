/** Operates and checks the live demo, in a lesson or on a slide. */
import { expect, type Page } from '@playwright/test';
import type { Step } from '#course/exercise/exercise.ts';
import type { Phase } from '#widgets/activities/demo/model.ts';
import { button } from './buttons.ts';

export async function expectStep(page: Page, id: string, phase: Phase): Promise<void> {
  await page.locator(`.demo[data-step="${id}"][data-phase="${phase}"]`).waitFor();
}

/** The browser enters and leaves full screen some time after the page asks for it, so poll this. */
export const isFullScreen = (page: Page) => page.evaluate(() => document.fullscreenElement !== null);

export const demoButton = (page: Page, name: string) => button(page.locator('#live-demo'), name);

/** The demo's picture. Its name describes the servers and the shop. */
export const shopPicture = (page: Page) => page.locator('#live-demo .demo-picture > svg');

/** Replaces the stage by the whole workbench. */
export async function takeOver(page: Page): Promise<void> {
  await page.locator('.demo-take-over').click();
  await expect(page.locator('.wb[data-stage]').filter({ visible: true })).toHaveCount(0);
}

/** Takes over and runs a command in the demo's plain terminal. */
export async function enterInDemo(page: Page, line: string): Promise<void> {
  await takeOver(page);
  const tab = page.locator('#live-demo .wb-pane-tabs').getByText('Terminal', { exact: true });
  if (await tab.isVisible()) await tab.click();
  await page.locator('#live-demo .term-entry input').fill(line);
  await page.keyboard.press('Enter');
}

/** Jumps to a step of the demo. `name` is the step's number and title. */
export async function jumpToStep(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Jump to step' }).click();
  await button(page, name).click();
}

/** Clicks the start of a step on the seek bar. `answer` deals with a question about the viewer's changes. */
export async function seekToStep(page: Page, id: string, answer?: () => Promise<void>): Promise<void> {
  await page.locator(`.seek-step[data-id="${id}"]`).click({ position: { x: 1, y: 3 } });
  await answer?.();
  await expectStep(page, id, 'ready');
}

/**
 * Plays the next step at once by pressing the key twice: the first press starts it, and the second skips to its
 * result.
 */
export async function finishStep(page: Page, key: 'Enter' | 'PageDown'): Promise<void> {
  await Promise.all([page.keyboard.press(key), page.keyboard.press(key)]);
}

/** Checks that a finished step's caption, picture, and highlighted lines or figures are all in the viewport. */
export async function expectResultOnScreen(page: Page, step: Step): Promise<void> {
  await expectStep(page, step.id, 'done');
  const demo = page.locator('#live-demo');
  const marked = step.show.map((hasText) => demo.locator('.term-log mark').filter({ hasText }).last());
  const parts = [
    ...(step.showsOutage ? [demo.locator('.demo-outage dl')] : marked),
    demo.locator('.demo-result'),
    shopPicture(page),
  ];
  await Promise.all(parts.map((part) => expect(part, step.id).toBeInViewport({ ratio: 0.99 })));
}
