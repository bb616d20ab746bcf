/** The pool tool by mouse, finger and keyboard. Its answers are tested in `tests/unit/widgets/explorables/zfs/expand-pool/`. */
import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { recordAnnouncements } from '../support/announcements.ts';
import { button } from '../support/buttons.ts';
import { keyboard } from '../support/input-device.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget, waitForWidget } from '../support/widgets.ts';

const TOOL = '/en/tools/vdev-expansion/';
const ID = 'expansion-game';

test.use({ viewport: { width: 1366, height: 768 } });

const toolButton = (page, start) => button(page.locator('.widget'), new RegExp(`^${start}`));
const clipboardOf = (page) => () => page.evaluate(() => navigator.clipboard.readText());
const partsOf = (tool) => ({
  facts: tool.locator('.pool-facts'),
  feedback: tool.locator('.pool-feedback'),
  commands: tool.locator('.pool-commands code'),
});

async function centreOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Outside the puzzles, the places for a disk appear only once it has moved. */
async function dragByMouse(from, to) {
  const pointer = from.page().mouse;
  await from.hover();
  await pointer.down();
  const { x, y } = await centreOf(from);
  await pointer.move(x, y - 20);
  await to.hover();
  await pointer.up();
}

test('a dragged disk is attached, or refused and then forced in', async ({ page }) => {
  const tool = await openWidget(page, TOOL, ID);
  await dragByMouse(toolButton(page, 'sdd'), toolButton(page, 'attach to raidz1-0'));
  await expect(partsOf(tool).commands).toContainText(/zpool attach .*tank raidz1-0 sdd/);
  await toolButton(page, 'Cancel').click();
  await dragByMouse(toolButton(page, 'sdd'), toolButton(page, 'add as'));
  await expect(tool.locator('samp')).toContainText('pool uses raidz and new vdev is disk');
  await tool.getByLabel('Force (-f)').check();
  await toolButton(page, 'Continue with').click();
  await expect(page).toHaveURL(/add\.-f/);
});

test('the keyboard alone expands a pool, keeps the focus, and the result is announced', async ({ page }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const spoken = await recordAnnouncements(page);
  const device = keyboard(page);
  const tool = await openWidget(page, TOOL, ID);
  const focused = tool.locator(':focus');
  await tool.locator('.pool-sentence').getByLabel('Type').focus();
  await device.press(toolButton(page, 'Add one disk'));
  await expect.poll(() => spoken.at(-1)).toMatch(/spread over 4 disks.*Usable: 7\.85 → .*Reversible: No/);
  await device.press(toolButton(page, 'Copy$'));
  await expect
    .poll(clipboardOf(page))
    .toMatch(/^zpool set feature@raidz_expansion=enabled tank.*zpool attach -w tank raidz1-0 sdd$/s);
  for (const [name, shown, isScanned] of [
    ['Continue with this pool', 'after the changes'],
    ['Undo', 'Ways to get more space'],
    ['More about the pool', 'Usage in %'],
    ['Paste your', 'Output of zpool status', true],
    ['Cancel', 'Ways to get more space'],
    ['Plan any layout', 'The layout that you want'],
    ['Try 12 puzzles', 'All your data is on one disk'],
    ['Back to your pool', 'The layout that you want'],
  ]) {
    await toolButton(page, name).press('Space');
    await expect(tool.getByText(shown).first()).toBeVisible();
    await expect(focused, `the focus after “${name}”`).toHaveCount(1);
    if (!isScanned) continue;
    // A control that has scrolled under the sticky header would count as overlapping its links.
    await page.evaluate(() => scrollTo(0, 0));
    await expectNoViolations(page, { within: `#${ID}`, state: name });
  }
});

test('on a phone, the result stays in view during the choice, and a large pool fits', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const tool = await openWidget(page, '/tools/vdev-expansion/', ID);
  const choices = tool.locator('.pool-choices button');
  await expect(choices).toHaveCount(7);
  for (const choice of await choices.all()) {
    const before = await partsOf(tool).feedback.textContent();
    await choice.click();
    await expect(partsOf(tool).feedback).not.toHaveText(before);
    await expect(tool.locator('.pool-result')).toBeInViewport({ ratio: 1 });
  }

  await page.setViewportSize({ width: 320, height: 640 });
  await tool.locator('.pool-sentence [aria-expanded]').click();
  await expect(tool.locator('.setup-fields')).toBeVisible();
  const large = 'level:free,disks:24*hdd8,vdevs:raidz2.0-11~raidz2.12-23,ashift:12,used:40';
  await page.evaluate((hash) => location.assign(hash), `#?${ID}=${large}`);
  await expect(tool.locator('.pool-board')).toContainText('sdx');
  for (const way of await tool.locator('.pool-way').all()) {
    // The pinned result must leave room for the ways.
    await way.click();
    await expect(way).toHaveAttribute('aria-pressed', 'true');
    await expectNoSidewaysScroll(page);
    await expectStageFits(tool);
  }
});

test('the blocks move to their new disks, except with reduced motion', async ({ page }) => {
  const tool = await openWidget(page, TOOL, ID);
  // Counts them as they start, because on a busy machine they may end before the test looks.
  const started = await page.evaluateHandle(() => {
    const animated = [];
    const { animate } = Element.prototype;
    Element.prototype.animate = function (...args) {
      animated.push(this);
      return animate.apply(this, args);
    };
    return animated;
  });
  const count = () => started.evaluate(({ length }) => length);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await toolButton(page, 'Swap in larger disks').click();
  await expect(partsOf(tool).commands).toContainText('zpool replace');
  expect(await count()).toBe(0);
  expect(await tool.evaluate((element) => element.getAnimations({ subtree: true }).length)).toBe(0);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await toolButton(page, 'Add one disk').click();
  await expect.poll(count).toBeGreaterThan(0);
});

test('the clicker steps through the three ways to grow a pool', async ({ page }) => {
  await page.goto('/en/presenter/modules/?deck=M6#slide-l6-3');
  const { facts, commands } = partsOf(await waitForWidget(page, 'pool-growth'));
  const slide = page.locator('#slide-l6-3');
  await expect(facts).toContainText(/7\.85.TB/);
  await expect(commands).toHaveCount(0);
  for (const [command, capacity] of [
    ['zpool add tank raidz1', '15.8'],
    ['zpool online -e', '15.8'],
    ['zpool attach -w tank raidz1-0', '10.9'],
  ]) {
    await page.keyboard.press('PageDown');
    await expect(commands).toContainText(command);
    await expect(facts).toContainText(`7.85 → ${capacity}`);
    const [body, pool, last] = await Promise.all(
      ['.slide-body', '.pool-drawing:visible', '.pool-commands:visible'].map((part) =>
        slide.locator(part).boundingBox(),
      ),
    );
    expect(pool.y).toBeGreaterThanOrEqual(body.y);
    expect(last.y + last.height).toBeLessThanOrEqual(body.y + body.height);
  }
});

async function dragByFinger(from, to) {
  await from
    .page()
    .locator('.pool-board')
    .evaluate((board) => board.scrollIntoView({ block: 'center' }));
  const session = await from.page().context().newCDPSession(from.page());
  const touch = (type, ...touchPoints) => session.send('Input.dispatchTouchEvent', { type, touchPoints });
  await touch('touchStart', await centreOf(from));
  await touch('touchMove', await centreOf(to));
  await touch('touchEnd');
}

async function expectSolved(page, run): Promise<void> {
  await expect(page.locator('.pool-commands code')).toContainText(/zpool attach .*tank sda sdb/);
  await run(toolButton(page, 'Run'));
  await expect(page.locator('.pool-feedback')).toContainText('Solved in the fewest moves');
}

const PUZZLE = `${TOOL}#?${ID}=level:protect`;
const endsOf = (page) => [toolButton(page, 'sdb'), toolButton(page, 'attach to sda')];

test('a puzzle is solved by keyboard', async ({ page }) => {
  const tool = await openWidget(page, PUZZLE, ID);
  const device = keyboard(page);
  await tool.getByLabel('Puzzle', { exact: true }).focus();
  for (const end of endsOf(page)) await device.press(end);
  await expect(toolButton(page, 'Run')).toBeFocused();
  await expectSolved(page, device.press);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 320, height: 700 } });

  test('a puzzle is solved by taps', async ({ page }) => {
    await openWidget(page, PUZZLE, ID);
    for (const end of endsOf(page)) await end.tap();
    await expectSolved(page, (run) => run.tap());
  });

  test('a puzzle is solved by dragging a finger', async ({ page }) => {
    await openWidget(page, PUZZLE, ID);
    await dragByFinger(...endsOf(page));
    await expectSolved(page, (run) => run.click());
  });
});
