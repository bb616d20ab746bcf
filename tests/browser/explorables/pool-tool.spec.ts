import { expect } from '@playwright/test';
import { applyMove } from '../../../src/course/models/expansion/apply.ts';
import { initialPool, LEVELS } from '../../../src/course/models/expansion/levels.ts';
import { formatMove } from '../../../src/course/models/expansion/move.ts';
import { solve } from '../../../src/course/models/expansion/solver.ts';
import { vdevName } from '../../../src/simulator/zfs/planner/format.ts';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from '../support/accessibility.ts';
import { recordAnnouncements } from '../support/announcements.ts';
import { keyboard, mouse, reach } from '../support/input-device.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget, waitForWidget } from '../support/widgets.ts';

const TOOL = '/en/tools/vdev-expansion/';
const ID = 'expansion-game';

test.use({ viewport: { width: 1366, height: 768 } });

const button = (page, name) => page.locator('.widget').getByRole('button', { name: new RegExp(`^${name}`) });
const clipboardOf = (page) => () => page.evaluate(() => navigator.clipboard.readText());
const partsOf = (tool) => ({
  sentence: tool.locator('.pool-sentence'),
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

/** `after` runs after each step, with the news that the step brings. */
async function growPool(page, device, after = async (_news) => {}) {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const tool = await openWidget(page, TOOL, ID);
  const { sentence, facts, commands } = partsOf(tool);
  await expect(facts).toContainText(/7\.85.TB/);
  await expect(tool.locator('.pool-commands, .pool-choices [aria-pressed="true"]')).toHaveCount(0);

  await device.choose(sentence.getByLabel('Type'), 'a RAIDZ2');
  await device.choose(sentence.getByLabel('Disks', { exact: true }), '6 disks');
  await expect(facts).toContainText(/15\.8.TB.*Any 2 disks/);
  await after(/Usable: 15\.8.TB\. What may fail: Any 2 disks/);
  await device.press(button(page, 'Add one disk'));
  await expect(commands).toHaveText('zpool attach -w tank raidz2-0 sdg');
  await after(/spread over 7 disks.*Usable: 15\.8 → .*Way back: None/);
  await device.press(button(page, 'Copy$'));
  await expect
    .poll(clipboardOf(page))
    .toMatch(/^zpool set feature@raidz_expansion=enabled tank.*zpool attach -w tank raidz2-0 sdg$/s);

  await device.press(button(page, 'Go on from here'));
  await expect(sentence).toContainText(/after the changes: RAIDZ2.*7/);
  await after(/Choose a way.*Usable: 1[6-9]/);
  await device.press(button(page, 'Undo'));
  await expect(sentence.getByLabel('Disks', { exact: true })).toHaveValue('6');
  await expect(commands).toHaveCount(0);
  await after(/Usable: 15\.8.TB/);
  return tool;
}

test('a pool is entered and expanded, and a dragged disk is forced in and fails', async ({ page }) => {
  const tool = await growPool(page, mouse());
  const { feedback, commands } = partsOf(tool);
  await dragByMouse(button(page, 'sdg'), button(page, 'attach to raidz2-0'));
  await expect(commands).toContainText(/zpool attach .*tank raidz2-0 sdg/);
  await tool.getByLabel('As in the talk').check();
  await dragByMouse(button(page, 'sdg'), button(page, 'attach to raidz2-0'));
  await expect(tool.locator('samp')).toContainText('can only attach to mirrors and top-level disks');
  await expect(button(page, '(Copy$|Go on)')).toHaveCount(0);

  await button(page, 'Cancel').click();
  await dragByMouse(button(page, 'sdg'), button(page, 'add'));
  await expect(tool.locator('samp')).toContainText('pool uses raidz and new vdev is disk');
  await tool.getByLabel('Force (-f)').check();
  await button(page, 'Go on').click();
  await expect(page).toHaveURL(/add\.-f/);
  await page.reload();
  await waitForWidget(page, ID);
  await button(page, 'Break a disk').click();
  await expect(feedback).toContainText('sdg fails, and the whole pool is lost');
  for (const name of ['sdg', 'sda']) await button(page, name).click();
  await expect(feedback).toContainText('sda fails, and all data can still be read');
  await button(page, 'Undo').click();
  await expect(tool.getByRole('list', { name: 'New disk' })).toContainText('sdg');
});

test('the keyboard alone expands a pool, keeps the focus, and each result is announced', async ({ page }) => {
  const spoken = await recordAnnouncements(page);
  const device = keyboard(page);
  const focused = page.locator(`#${ID} :focus`);
  const tool = await growPool(page, device, async (news) => {
    await expect(focused).toHaveCount(1);
    await expect.poll(() => spoken.at(-1)).toMatch(news);
  });
  for (const [name, shown, isScanned] of [
    ['Swap in larger disks', 'Size of the new disks', true],
    ['More about the pool', 'Usage in %', true],
    ['Paste your', 'Output of zpool status', true],
    ['Cancel', 'Ways to get more space'],
    ['Plan any layout', 'The layout that you want'],
    ['Try 12 puzzles', 'All your data is on one disk'],
    ['Back to your pool', 'The layout that you want'],
  ]) {
    await device.press(button(page, name));
    await expect(tool.getByText(shown).first()).toBeVisible();
    await expect(focused, `the focus after “${name}”`).toHaveCount(1);
    if (!isScanned) continue;
    // A control that has scrolled under the sticky header would count as overlapping its links.
    await page.evaluate(() => scrollTo(0, 0));
    await expectNoViolations(page, { within: `#${ID}`, state: name });
  }
});

const statusOf = (state, diskState) => `  pool: vmdata
 state: ${state}
config:

\tNAME                 STATE     READ WRITE CKSUM
\tvmdata               ${state}       0     0     0
\t  mirror-0           ${state}       0     0     0
\t    ata-HDD_SERIAL1  ONLINE       0     0     0
\t    ata-HDD_SERIAL2  ${diskState}       0     0     0

errors: No known data errors
`;

test('a pasted pool gets commands with its own names, unless it is degraded', async ({ page }) => {
  const tool = await openWidget(page, TOOL, ID);
  const { sentence, facts, commands } = partsOf(tool);
  const field = tool.getByLabel('Output of zpool status');
  await button(page, 'Paste your').click();
  await expect(field).toBeFocused();
  await field.fill(statusOf('DEGRADED', 'FAULTED'));
  await expect(tool).toContainText('Do not expand “vmdata” now');
  await expect(tool.getByRole('link', { name: 'Replace a data disk' })).toBeVisible();
  await expect(button(page, '(Use this pool|Add)')).toHaveCount(0);

  await field.fill(statusOf('ONLINE', 'ONLINE'));
  await button(page, 'Use this pool').click();
  await expect(tool).toContainText('The size of the disks is still missing.');
  await tool.getByLabel('Data vdev: disk size').selectOption({ label: '8\u00a0TB' });
  await button(page, 'Use this pool').press('Enter');
  await expect(sentence).toContainText('Your pool “vmdata”: mirror (2 × 8 TB)');
  await expect(tool.locator(':focus')).toHaveCount(1);
  await button(page, 'Swap in larger disks').click();
  await page.reload();
  await expect(commands).toContainText(/zpool replace .*vmdata ata-HDD_SERIAL1 \S*NEW/);
  await expect(facts).toContainText(/7\.\d+ → /);
});

test('on a phone, the result stays in view during the choice, and a large pool fits', async ({ page }) => {
  for (const { root } of LANGUAGES) {
    await page.setViewportSize({ width: 390, height: 844 });
    const tool = await openWidget(page, `${root}tools/vdev-expansion/`, ID);
    const choices = tool.locator('.pool-choices button');
    await expect(choices).toHaveCount(7);
    for (const choice of await choices.all()) {
      const before = await partsOf(tool).feedback.textContent();
      await choice.click();
      await expect(partsOf(tool).feedback).not.toHaveText(before);
      await expect(tool.locator('.pool-result')).toBeInViewport({ ratio: 1 });
    }

    await page.setViewportSize({ width: 320, height: 640 });
    const large = 'level:free,disks:24*hdd8,vdevs:raidz2.0-11~raidz2.12-23,ashift:12,used:40';
    await tool.locator('.pool-sentence [aria-expanded]').click();
    await expect(tool.locator('.setup-fields')).toBeVisible();
    for (const [link, lastDisk] of [
      ['level:free', 'sdj'],
      [large, 'sdx'],
    ]) {
      await page.evaluate((hash) => location.assign(hash), `#?${ID}=${link}`);
      await expect(tool.locator('.pool-board')).toContainText(lastDisk);
      for (const way of await tool.locator('.pool-way').all()) {
        // The pinned result must leave room for the ways.
        await way.click({ timeout: 15_000 });
        await expect(way).toHaveAttribute('aria-pressed', 'true');
        await expectNoSidewaysScroll(page);
        await expectStageFits(tool);
      }
    }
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
  await button(page, 'Swap in larger disks').click();
  await expect(partsOf(tool).commands).toContainText('zpool replace');
  expect(await count()).toBe(0);
  expect(await tool.evaluate((element) => element.getAnimations({ subtree: true }).length)).toBe(0);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await button(page, 'Add one disk').click();
  await expect.poll(count).toBeGreaterThan(0);
});

test('the earlier routes open the tool at a plan and at a removal', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const planner = await openWidget(page, '/en/tools/pool-planner/', 'from-a-to-b');
  await expect(partsOf(planner).commands).toContainText('zpool add tank mirror sdc sdd mirror sde sdf');
  const target = planner.getByRole('group', { name: 'The layout that you want' });
  await target.getByLabel('vdevs', { exact: true }).selectOption('1');
  await target.getByLabel('Type').selectOption('raidz2');
  await target.getByLabel('Disks per vdev').selectOption('6');
  await planner.getByText('Move to a new pool instead').click();
  await button(page, 'Copy$').click();
  await expect.poll(clipboardOf(page)).toMatch(/^zpool create -o ashift=12 tank2 raidz2( \w+){6}$/);

  const removal = await openWidget(page, '/en/tools/vdev-removal/', 'remove-check');
  await expect(partsOf(removal).commands).toHaveText('zpool remove -w tank mirror-1');
  await removal.getByRole('slider', { name: 'Usage' }).press('End');
  await expect(removal.locator('samp')).toHaveText('cannot remove mirror-1: out of space');
  await expect(button(page, '(Copy$|Go on)')).toHaveCount(0);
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

/** The names of the buttons that make a move: what is moved, and where to. */
function pairsOf(pool, move) {
  if (move.verb === 'add') return move.disks.map((disk) => [disk, 'add']);
  if (move.verb === 'replace') return [[move.disk, move.target]];
  if (move.verb !== 'attach') return [[move.target, 'detach / remove']];
  const vdev = pool.vdevs.find(({ disks }) => disks.some(({ name }) => name === move.target));
  return [[move.disk, `attach to ${vdev ? vdevName(vdev) : move.target}`]];
}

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

async function pressByKeyboard(target) {
  await reach(target);
  await expect(target).toBeFocused();
  await target.page().keyboard.press('Enter');
}

const PHONE = { hasTouch: true, viewport: { width: 320, height: 700 } };
const INPUTS = {
  mouse: { press: (target) => target.click(), drag: (from, to) => from.dragTo(to) },
  taps: { options: PHONE, press: (target) => target.tap() },
  'dragging a finger': { options: PHONE, press: (target) => target.click(), drag: dragByFinger },
  keyboard: { options: { reducedMotion: 'reduce' }, press: pressByKeyboard },
};

async function play(page, { press, drag }, pool, move) {
  for (const names of pairsOf(pool, move)) {
    const ends = names.map((name) => button(page, name));
    if (drag) await drag(...ends);
    else for (const end of ends) await press(end);
  }
  if (move.verb === 'add') await page.getByLabel('vdev type').first().selectOption(move.type);
  const shown = async () => (await page.locator('.pool-commands code').textContent()).replace(' -w', '');
  await expect.poll(shown).toContain(formatMove(move));
  await press(button(page, 'Run'));
}

const SOLUTIONS = Object.entries(LEVELS).map(([id, level]) => ({
  id,
  level,
  moves: solve(level, '2.4', initialPool(level)),
}));
const firstWith = (verb) => SOLUTIONS.find(({ moves }) => moves.some((move) => move.verb === verb));
const ONE_FOR_EACH_VERB = SOLUTIONS.filter((one) => one.moves.some(({ verb }) => firstWith(verb) === one));

for (const [name, input] of Object.entries(INPUTS))
  test.describe(() => {
    test.use(input.options ?? {});
    const isComplete = name === 'mouse';
    test(`${isComplete ? 'all puzzles' : 'a puzzle for each kind of move'} can be solved by ${name}`, async ({
      page,
    }) => {
      test.slow();
      const tool = await openWidget(page, `${TOOL}#?${ID}=level:protect`, ID);
      const chooser = tool.getByLabel('Puzzle', { exact: true });
      await chooser.focus();
      for (const { id, level, moves } of isComplete ? SOLUTIONS : ONE_FOR_EACH_VERB) {
        if (!isComplete) await chooser.selectOption(id);
        let pool = initialPool(level);
        for (const move of moves) {
          await play(page, input, pool, move);
          pool = applyMove(pool, move, { ...level, version: '2.4' }).pool;
        }
        await expect(tool.locator('.pool-feedback')).toContainText('Solved in the fewest moves');
        // Two quick taps on the same spot would be a double tap, which the button ignores.
        if (input.options === PHONE) await input.press(tool.locator('.pool-feedback'));
        await input.press(button(page, '(Next puzzle|Back to your pool)').first());
      }
    });
  });
