import { expect, type Page } from '@playwright/test';
import { expectNoViolations } from '../support/accessibility.ts';
import { expectStep, finishStep, jumpToStep } from '../support/demo.ts';
import { test } from '../support/test.ts';

const PATIENT = { timeout: 30_000 };

const current = (page: Page) => page.locator('.slide[data-place="current"]');

async function openWindow(page: Page, view: string, deck = 'talk'): Promise<Page> {
  await page.goto(`/en/presenter/deck/?view=${view}&deck=${deck}`);
  await expect(current(page)).toBeVisible(PATIENT);
  return page;
}

/** Both windows of a talk: the speaker's and the audience's. */
async function openTalk(speaker: Page, deck?: string): Promise<{ speaker: Page; audience: Page }> {
  await openWindow(speaker, 'speaker', deck);
  return { speaker, audience: await openWindow(await speaker.context().newPage(), 'audience', deck) };
}

async function goTo(page: Page, slide: number): Promise<void> {
  await page.keyboard.press('g');
  await page.getByRole('dialog').getByRole('spinbutton').fill(String(slide));
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

test('the keys darken the screen, enlarge and point in both windows, and lead to any slide', async ({
  page,
}) => {
  const { speaker, audience } = await openTalk(page);
  await speaker.keyboard.press('b');
  await expect(audience.locator('.stage-dark')).toBeVisible();
  await expect(speaker.locator('.stage-dark')).toHaveCount(0);
  await speaker.keyboard.press('b');
  await expect(audience.locator('.stage-dark')).toHaveCount(0);

  await goTo(speaker, 6);
  const title = (await current(speaker).getAttribute('data-title')) ?? '';
  await expect(current(audience)).toHaveAttribute('data-title', title);

  const sheet = await current(speaker).locator('.slide-sheet').boundingBox();
  await speaker.mouse.move((sheet?.x ?? 0) + 100, (sheet?.y ?? 0) + 100);
  const widthOf = async () => (await current(audience).locator('.slide-sheet').boundingBox())?.width ?? 0;
  const whole = await widthOf();
  await speaker.keyboard.press('z');
  await expect.poll(widthOf).toBeCloseTo(2 * whole, 0);
  await speaker.keyboard.press('z');
  await expect.poll(widthOf).toBeCloseTo(whole, 0);

  await speaker.keyboard.press('l');
  const pointerAt = async () => (await audience.locator('.stage-pointer').boundingBox())?.x ?? 0;
  const before = await pointerAt();
  await speaker.mouse.move((sheet?.x ?? 0) + 300, (sheet?.y ?? 0) + 100);
  await expect.poll(pointerAt).toBeGreaterThan(before + 50);
  await speaker.keyboard.press('l');
  await expect(audience.locator('.stage-pointer')).toHaveCount(0);

  await speaker.keyboard.press('q');
  await expect(audience.locator('.stage .stage-code svg')).toBeVisible();
  await speaker.keyboard.press('q');
  await expect(audience.locator('.stage .stage-code')).toHaveCount(0);

  await speaker.keyboard.press('o');
  await speaker.getByRole('dialog').getByRole('listitem').nth(2).getByRole('button').click();
  const third = (await current(speaker).getAttribute('data-title')) ?? '';
  expect(third).not.toBe(title);
  const late = await openWindow(await speaker.context().newPage(), 'audience');
  for (const window of [audience, late]) await expect(current(window)).toHaveAttribute('data-title', third);
});

test("a window can go full screen and holds a wake lock, and the slides show the speaker's name", async ({
  page,
}) => {
  await page.addInitScript(() => {
    const request = async () => {
      document.documentElement.dataset.awake = 'yes';
    };
    Object.defineProperty(navigator, 'wakeLock', { value: { request } });
  });
  await page.goto('/en/presenter/');
  await expect(page.locator('astro-island:has(.prep)')).not.toHaveAttribute('ssr');
  await page.getByLabel('Your name').fill('Ada Example');
  await page.getByLabel('Your contact').fill('ada@example.org');
  await openWindow(page, 'solo');
  await expect(page.locator('html')).toHaveAttribute('data-awake', 'yes');
  await expect(current(page).locator('.slide-notes')).toBeVisible();
  await page.keyboard.press('f');
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await goTo(page, 2);
  await expect(current(page)).toContainText('Ada Example');
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+ArrowLeft');
  await expect(current(page)).toContainText('ada@example.org');
});

test('bets from the start of the talk appear beside the result in both windows, and the next talk starts without them', async ({
  page,
}) => {
  const { speaker, audience } = await openTalk(page);
  await goTo(speaker, 3);
  await expect(current(speaker).locator('astro-island')).not.toHaveAttribute('ssr', /.*/, PATIENT);
  for (const field of await current(speaker).getByRole('textbox').all()) await field.fill('77 min');
  await current(speaker).getByRole('button', { name: 'Place your bet' }).click();
  await speaker.getByRole('button', { name: 'Next' }).focus();
  await speaker.keyboard.press('End');
  for (const window of [speaker, audience])
    await expect(current(window).locator('.slide-result')).toContainText('Your bet: 77 min', PATIENT);
  await expect(current(audience).locator('.bet-worst')).toContainText('At worst 5 min + transfer');
  await audience.close();
  await speaker.reload();
  await expect(current(speaker)).toContainText('Your bet: 77 min', PATIENT);

  const nextTalk = await speaker.context().newPage();
  await speaker.close();
  await nextTalk.goto('/en/presenter/deck/?view=speaker#slide-3');
  await expect(current(nextTalk).locator('astro-island')).not.toHaveAttribute('ssr', /.*/, PATIENT);
  await expect(current(nextTalk)).toContainText('You have not placed a bet yet');
});

test('the short talk starts at its cue, and the speaker can jump, experiment and return', async ({
  page,
}) => {
  const { speaker, audience } = await openTalk(page, 'short');
  await goTo(speaker, 7);
  for (const window of [speaker, audience]) await expectStep(window, 'arm', 'ready');
  await jumpToStep(speaker, '2. Cut the power to PMX1');
  await expectStep(audience, 'plug', 'ready');
  await expect(current(speaker).locator('[data-pane="terminal"]')).toBeHidden();
  await finishStep(speaker, 'PageDown');
  const result = audience.locator('.demo-result');
  await expect(result).toContainText('PMX2 keeps quorum');
  await expect(speaker.locator('.slide-demo-next')).toContainText('Up next: Fencing and recovery');
  await expectNoViolations(speaker);

  const screen = current(audience).locator('.xterm-rows');
  await current(speaker).locator('.xterm-helper-textarea').focus();
  await speaker.keyboard.type('echo what-if\n');
  await expect(screen).toContainText('what-if');
  await speaker.keyboard.press('F8');
  await expect(screen).not.toContainText('what-if');
  await expect(screen).toContainText(/Total votes:\s+2/);

  await speaker.getByRole('button', { name: /^Cut power: .*(zeuge|QDevice)/ }).click();
  const survivor = audience.locator('.wb [data-node=PMX2]');
  await expect(survivor).toHaveAttribute('data-tone', 'blocked', PATIENT);
  await expect(result).toHaveCount(0);
  await speaker.keyboard.press('PageDown');
  await expect(speaker.locator('.demo .demo-notice')).toContainText('Turn on zeuge');
  await speaker.getByRole('button', { name: 'Return to demo' }).click();
  await expect(survivor).toHaveAttribute('data-tone', 'healthy');

  // Without a second window, the talk comes back from the tab's storage.
  await audience.close();
  await speaker.reload();
  await expectStep(speaker, 'plug', 'done');
  await finishStep(speaker, 'PageDown');
  await expectStep(speaker, 'recovery', 'done');
});

test('both windows show the clicked demo and the speaker’s own clicks, and only the clicker leaves the interface', async ({
  page,
}) => {
  test.slow();
  await page.goto('/en/presenter/');
  await page.getByLabel('Form of the live demo').selectOption('click');
  await page.getByRole('button', { name: 'Check the live demo' }).click();
  await expect(page.getByText('All 10 steps of the demo have passed.')).toBeVisible({ timeout: 60_000 });
  const { speaker, audience } = await openTalk(page);
  await goTo(speaker, 12);
  await expectStep(speaker, 'look-around', 'ready');
  await jumpToStep(speaker, '4. Add PMX2');
  await expectStep(audience, 'join', 'ready');
  await speaker.keyboard.press('PageDown');
  await expect(audience.locator('.pve-pointer')).toBeVisible();
  await expect(audience.locator('.pve [type=password]')).toHaveValue('•••••••', PATIENT);
  await speaker.keyboard.press('F8');
  await expect(audience.getByRole('dialog')).toHaveCount(0);

  const control = (name: string) => speaker.locator(`.pve [data-control="${name}"]`);
  await control('page:replication').click();
  await control('tree:datacenter').click();
  for (const key of ['ArrowDown', 'End', 'Home', 'n']) await speaker.keyboard.press(key);
  await expectStep(audience, 'join', 'ready');
  await control('button:guest.create-vm').click();
  await control('field:name').pressSequentially('own-vm');
  await expect(audience.locator('[data-control="field:name"]')).toHaveValue('own-vm');
  await finishStep(speaker, 'PageDown');
  await expectStep(audience, 'join', 'done');
  await expect(audience.getByRole('dialog')).toHaveCount(0);
  await expect(audience.locator('[data-control="tree:node/PMX2"]')).toBeInViewport();
  await expectNoViolations(speaker);

  await speaker.getByRole('button', { name: 'Type', exact: true }).click();
  await expect(current(audience).locator('.xterm-rows')).toContainText('PMX2 (local)');
});

test('with reduced motion there are no transitions, the demo plays, and screen readers get each slide title first', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openWindow(page, 'audience');
  const titles = await page
    .locator('.slide[data-of-talk]')
    .evaluateAll((slides) => slides.map((slide) => slide.getAttribute('data-title') ?? ''));
  for (const [index, title] of titles.entries()) {
    await expect(page.getByRole('status').first()).toHaveText(
      `Slide ${index + 1} of ${titles.length}: ${title}`,
    );
    // Only the current slide is exposed, with its title first.
    const headings = page.locator('.deck').getByRole('heading', { level: 2 });
    await expect(headings).toHaveText([title]);
    const [, first] = (await page.locator('.deck').ariaSnapshot()).split('\n');
    expect(first).toContain(`heading "${title}"`);
    await page.keyboard.press('Shift+ArrowRight');
  }
  await expect(current(page).locator('.slide-sheet')).toHaveCSS('transition-duration', /^0(\.001)?s$/);
  await goTo(page, titles.indexOf('Live demo') + 1);
  await expectStep(page, 'look-around', 'ready');
  await page.keyboard.press('PageDown');
  await expect(current(page).locator('.xterm-rows')).toContainText('pve-manager/');
});

test('with a saved offline copy, the talk works without a network, also after a reload', async ({
  page,
  context,
}) => {
  // Every file of the site is loaded.
  test.slow();
  await page.goto('/en/presenter/');
  await page.locator('[data-copy=en] [data-action=save]').click();
  await expect(page.locator('[data-copy=en][data-status=saved]')).toBeVisible({ timeout: 60_000 });
  await context.setOffline(true);
  await expect(page.evaluate(() => fetch('/not-kept'))).rejects.toThrow();

  const { speaker, audience } = await openTalk(page);
  await goTo(speaker, 12);
  const screen = (window: Page) => current(window).locator('.xterm-rows');
  await expectStep(speaker, 'look-around', 'ready');
  await audience.reload();
  await speaker.keyboard.press('PageDown');
  await expect(screen(audience)).toContainText('pve-manager/', PATIENT);

  await page.goto('/en/zfs/pools/');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
});
