import { expect, type Page } from '@playwright/test';
import { readExercise } from '#site/exercises/files.ts';
import { resumePageClock, stopPageClock } from './support/clock.ts';
import { expectStep, finishStep } from './support/demo.ts';
import { test } from './support/test.ts';
import { sheet, tooSmall } from './support/text-sizes.ts';

for (const { root, width, height, format, scale } of [
  { root: '/', width: 1280, height: 720, format: '16:9', scale: 1 },
  { root: '/en/', width: 1024, height: 768, format: '4:3', scale: 0.8 },
])
  test(`every slide of the talk can be read from the last row (${root} in ${format})`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`${root}presenter/deck/?view=audience&deck=talk&format=${format}`);
    await expect(sheet(page)).toBeVisible();
    const slides = await page.locator('.slide[data-of-talk]').count();
    for (let slide = 0; slide < slides; slide++) {
      if (await sheet(page).locator('.demo').count())
        await expect(sheet(page).locator('.demo-picture svg')).toBeVisible();
      // Poll, because a slide is only scaled at its first paint.
      await expect.poll(() => tooSmall(page, scale), `slide ${slide + 1}`).toEqual([]);
      await page.keyboard.press('Shift+ArrowRight');
    }
    await page.setViewportSize({ width: 3 * width, height: 3 * height });
    await expect.poll(() => tooSmall(page, 3 * scale), 'the slide grows with the screen').toEqual([]);
    await sheet(page)
      .locator('.slide-foot')
      .evaluate((foot) => foot.style.setProperty('font-size', '19px'));
    expect(await tooSmall(page, 3 * scale)).not.toEqual([]);
  });

/** Runs in the page: lists what is cut off in a demo step. */
function demoFlaws(slide: Element): string[] {
  const shown = (selector: string) =>
    [...slide.querySelectorAll(selector)].filter((part) => part.checkVisibility({ opacityProperty: true }));
  const isCut = (part: Element) =>
    part.scrollWidth > part.clientWidth + 1 || part.scrollHeight > part.clientHeight + 2;
  const parts = '.demo-text, .demo-outage, .lettered-answers, .pve-window-body:has(.pve-form)';
  return shown(parts)
    .filter(isCut)
    .map((part) => `cut off: ${part.textContent.slice(0, 40)}`);
}

async function openDemo(page: Page, url: string, form: string): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.addInitScript((chosen) => localStorage.setItem('quorate-demo-form', chosen), form);
  await page.goto(url);
}

async function expectLegibleDemo(page: Page, label: string): Promise<void> {
  await expect.poll(() => tooSmall(page, 1), label).toEqual([]);
  await expect.poll(() => sheet(page).evaluate(demoFlaws), label).toEqual([]);
}

/** Starts a step of the demo, after the steps before it that the deck leaves out. */
async function startStep(page: Page, id: string): Promise<void> {
  await page.keyboard.press('PageDown');
  const step = page.locator(`.demo[data-step="${id}"]:not([data-phase="loading"])`);
  await expect(step).toBeVisible();
  if ((await step.getAttribute('data-phase')) === 'ready') await page.keyboard.press('PageDown');
}

async function skipToResult(page: Page, id: string): Promise<void> {
  // If the step ended between the check and the key, the key would start the next one.
  await stopPageClock(page);
  if (await page.locator('.demo[data-phase="running"]').count()) await page.keyboard.press('PageDown');
  await resumePageClock(page);
  await expectStep(page, id, 'done');
}

test("the clicked steps of the webinar's demo up to the failover are legible in a screen share", async ({
  page,
}) => {
  const steps = readExercise('labs/live-demo').file.lists?.webinar ?? [];
  await openDemo(page, '/presenter/webinar/#slide-12', 'click');
  await expectStep(page, steps[0] ?? '', 'ready');
  for (const id of steps.slice(0, steps.indexOf('arm') + 1)) {
    const hasDialog = ['replicate', 'migrate-live', 'arm'].includes(id);
    if (hasDialog) await stopPageClock(page, '.slide[data-place="current"] .pve-form');
    await startStep(page, id);
    if (hasDialog) {
      await expect(sheet(page).locator('.pve-form')).toBeVisible();
      await expectLegibleDemo(page, `the dialog of ${id}`);
    }
    await skipToResult(page, id);
    await expectLegibleDemo(page, id);
    for (const line of await sheet(page).locator('.pve tr[data-highlight]').all())
      await expect(line, id).toBeInViewport({ ratio: 0.9 });
  }
});

test('the typed failover and its result are legible in a screen share', async ({ page }) => {
  await openDemo(page, '/en/presenter/deck/?view=audience&deck=short#slide-12', 'type');
  await expectStep(page, 'arm', 'ready');
  for (const step of ['arm', 'plug', 'recovery', 'boot', 'measure']) {
    await finishStep(page, 'PageDown');
    await expectStep(page, step, 'done');
    await expectLegibleDemo(page, step);
  }
});
