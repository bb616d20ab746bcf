import { expect } from '@playwright/test';
import { applyMove } from '../../../src/course/models/expansion/apply.ts';
import { initialPool, LEVELS } from '../../../src/course/models/expansion/levels.ts';
import { formatMove } from '../../../src/course/models/expansion/move.ts';
import { solve } from '../../../src/course/models/expansion/solver.ts';
import { vdevName } from '../../../src/simulator/zfs/planner/format.ts';
import { reach } from '../support/input-device.ts';
import { test } from '../support/test.ts';
import { openWidget, waitForWidget } from '../support/widgets.ts';

const TOOL = '/en/tools/vdev-expansion/';
const ID = 'expansion-game';

test.use({ viewport: { width: 1366, height: 768 } });

const button = (page, name) => page.locator(`#${ID}`).getByRole('button', { name: new RegExp(`^${name}`) });

test('preview a move, compare versions, force a mistake and undo it', async ({ page }) => {
  const game = await openWidget(page, TOOL, ID);
  const feedback = game.locator('.game-feedback');
  await expect(feedback).toContainText('Preview');
  await expect(game.locator('.game-facts')).toContainText('7.85 TB → 10.9 TB');
  await game.getByRole('radio', { name: '2.1' }).check();
  await expect(game).toContainText('can only attach to mirrors and top-level disks');
  await expect(button(page, 'Run')).toBeDisabled();

  for (const name of ['sdd', 'add']) await button(page, name).click();
  await expect(game).toContainText('pool uses raidz and new vdev is disk');
  await expect(game).toBeInViewport({ ratio: 1 });
  await game.getByLabel('Force (-f)').check();
  await button(page, 'Run').click();
  await expect(page).toHaveURL(/add\.-f/);
  await page.reload();
  await waitForWidget(page, ID);
  await button(page, 'Test a failure').click();
  await expect(feedback).toContainText('sdd fails, and the whole pool is lost');
  for (const name of ['sdd', 'sda']) await button(page, name).click();
  await expect(feedback).toContainText('sda fails, and all data can still be read');
  await button(page, 'Undo').click();
  await expect(game.getByRole('list', { name: 'Free disks' })).toContainText('sdd');

  await game.getByLabel('Level', { exact: true }).selectOption('stray');
  for (const name of ['Hint', 'Show move', 'Run']) await button(page, name).click();
  await game.getByText('Pool and commands as text').click();
  await expect(game.locator('.game-text')).toContainText('sda (4 TB): A, B, C, D');
  await expect(game.locator('.draw-output')).toHaveText('zpool remove tank sdc');
});

test('add a special vdev, read its rule, lose it, and pass the pool on', async ({ page }) => {
  const game = await openWidget(page, TOOL, ID);
  for (const name of ['Cancel', 'sdd', 'add']) await button(page, name).click();
  await game.getByLabel('vdev type').first().selectOption('special');
  await expect(game.locator('.game-command')).toContainText('mismatched replication level');
  await expect(game).toBeInViewport({ ratio: 1 });
  for (const name of ['sde', 'add']) await button(page, name).click();
  await expect(game.locator('.game-command')).toHaveText('zpool add tank special mirror sdd sde');
  await expect(game.locator('.game-feedback')).toContainText(/destroys the pool.*never be removed/);
  for (const name of ['Run', 'Test a failure', 'sdd']) await button(page, name).click();
  await expect(game.locator('.game-feedback')).toContainText('the whole pool is lost');
  await expect(game.locator('.game-facts')).not.toContainText(/any one disk|TB/);
  await expect(game).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: 'Remove a ZFS vdev' }).first().click();
  await expect(page).toHaveURL(/special\.mirror\.3-4/);
});

for (const path of [TOOL, TOOL.replace('/en', '')])
  test(`the result and Run are on a phone's first screen of ${path}`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const game = await openWidget(page, path, ID);
    await page.evaluate(() => scrollTo(0, 0));
    for (const part of ['.game-facts', '.game-run'])
      await expect(game.locator(part)).toBeInViewport({ ratio: 1 });
  });

for (const path of [TOOL, TOOL.replace('/en', '')])
  test(`a phone shows the rule and the type of a new vdev above Run on ${path}`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const game = await openWidget(page, path, ID);
    await page.evaluate(() => scrollTo(0, 0));
    const [message, run] = [game.locator('.game-message'), game.locator('.game-run')];
    for (const name of ['sde', 'add']) await button(page, name).click();
    for (const type of ['stripe', 'special']) {
      await message.getByRole('combobox').selectOption(type);
      for (const part of [message, run, button(page, 'sdf')])
        await expect(part).toBeInViewport({ ratio: 0.99 });
      const { y, height } = await message.boundingBox();
      expect(y + height).toBeLessThanOrEqual((await run.boundingBox()).y);
    }
  });

test('a pool from the capacity tool arrives with free disks, and fits the screen', async ({ page }) => {
  const pool = 'zfs:2.4,disks:14*18000000000000,vdevs:raidz2.0-6~raidz2.7-13,ashift:12,used:40';
  const game = await openWidget(page, `/tools/vdev-expansion/#?pool=${pool}`, ID);
  await expect(game.getByRole('list', { name: 'Freie Disks' }).locator('.pool-size')).toHaveCount(7);
  await page.evaluate(() => scrollTo(0, 0));
  await expect(button(page, 'Ausführen')).toBeInViewport({ ratio: 1 });
  expect((await game.locator('.pool-size').first().boundingBox()).height).toBeLessThan(20);
  for (const name of ['sdo', 'add']) await button(page, name).click();
  await expect(button(page, 'Ausführen')).toBeInViewport({ ratio: 1 });
});

test('the clicker steps through the three ways to grow a pool', async ({ page }) => {
  await page.goto('/en/presenter/modules/?deck=M6#slide-l6-3');
  await waitForWidget(page, 'pool-growth');
  const slide = page.locator('#slide-l6-3');
  await expect(slide.locator('.game-facts b').first()).toHaveText(/^7.85\sTB$/);
  await expect(slide.locator('.draw-disk:visible')).toHaveCount(3);
  const extras = slide.locator(':is(.pool-bay, .pool-legend, .game-command):visible');
  await expect(extras).toHaveCount(0);
  await slide.locator('.draw-disk:visible').first().click();
  await expect(extras).toHaveCount(5);
  for (const [command, capacity] of [
    ['zpool add tank raidz1', '15.8'],
    ['zpool online -e', '15.8'],
    ['zpool attach tank raidz1-0', '10.9'],
  ]) {
    await page.keyboard.press('PageDown');
    await expect(extras).toHaveText([new RegExp(command)]);
    await expect(slide.locator('.game-facts b').first()).toContainText(capacity);
    const [body, pool] = await Promise.all(
      ['.slide-body', '.pool-drawing:visible'].map((part) => slide.locator(part).boundingBox()),
    );
    expect(pool.height / body.height).toBeGreaterThan(0.6);
    expect(pool.y).toBeGreaterThanOrEqual(body.y);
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

async function centreOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

async function dragByFinger(from, to) {
  await from
    .page()
    .locator('.game-board')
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
  await expect(page.locator('.game-command')).toHaveText(formatMove(move));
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
    test(`${isComplete ? 'all levels' : 'a level for each kind of move'} can be solved by ${name}`, async ({
      page,
    }) => {
      test.slow();
      const game = await openWidget(page, `${TOOL}#?${ID}=level:protect`, ID);
      const chooser = game.getByLabel('Level', { exact: true });
      await chooser.focus();
      for (const { id, level, moves } of isComplete ? SOLUTIONS : ONE_FOR_EACH_VERB) {
        if (!isComplete) await chooser.selectOption(id);
        let pool = initialPool(level);
        for (const move of moves) {
          await play(page, input, pool, move);
          pool = applyMove(pool, move, { ...level, version: '2.4' }).pool;
          if (input.options !== PHONE) await expect(game).toBeInViewport({ ratio: 1 });
        }
        await expect(game.locator('.game-feedback')).toContainText('Solved in the fewest moves');
        // Two quick taps on the same spot would be a double tap, which the button ignores.
        if (input.options === PHONE) await input.press(game.locator('.game-feedback'));
        await input.press(button(page, '(Next level|Free play)'));
      }
    });
  });
