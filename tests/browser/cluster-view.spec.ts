/** The frame of the web interface: tree, menus, tasks and layout, in the workbench and on its own in a lesson. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { button } from './support/buttons.ts';
import { test } from './support/test.ts';
import { tabTo } from './support/widgets.ts';
import { control } from './support/workbench.ts';

const WORDS = {
  running: 'Laufend',
  missing: 'Nicht simuliert',
  folder: 'Ordner-Ansicht',
};

async function openSandbox(page: Page, root = '/en/'): Promise<void> {
  await page.addInitScript(() => {
    localStorage.setItem('quorate-terminal', 'plain');
    localStorage.setItem('quorate-input-mode', 'click');
  });
  await page.goto(`${root}sandbox/`);
  await expect(page.getByRole('tree')).toBeAttached();
}

/** Types into the Shell page of PMX1, and leaves it open. */
async function typeInShell(page: Page, line: string): Promise<void> {
  await control(page, 'tree:node/PMX1').click();
  await button(page, 'Shell').click();
  const field = page.locator('.pve .term-entry input');
  await field.fill(line);
  await field.press('Enter');
}

test('a VM is started from its context menu with the keyboard', async ({ page }) => {
  await openSandbox(page, '/');
  await expectNoViolations(page, { within: '.pve', state: 'the datacenter' });
  await typeInShell(page, 'qm create 200 --name web2 --memory 512');
  const machine = control(page, 'tree:qemu/200');
  await expect(machine).toBeVisible();

  await tabTo(page, page.getByRole('tree'), 'Shift+Tab');
  // The tree joins typed characters only if their events are close in time.
  await page.evaluate(() => Reflect.defineProperty(KeyboardEvent.prototype, 'timeStamp', { value: 0 }));
  await page.keyboard.type('200');
  await expect(machine).toHaveAttribute('aria-selected', 'true');
  await page.keyboard.press('Shift+F10');
  await expect(page.getByRole('menuitem', { name: 'Start', exact: true })).toBeFocused();
  await expectNoViolations(page, { within: '[role=menu]', state: 'a context menu' });
  await page.keyboard.press('Enter');
  await expect(page.getByRole('tree')).toBeFocused();
  await expect(machine).toContainText(WORDS.running);
  await expect(page.locator('.pve-command')).toContainText('PMX1# qm start 200');

  await tabTo(page, control(page, 'page:summary'));
  await page.keyboard.press('ArrowDown');
  await expect(control(page, 'page:console')).toBeFocused();
  await expect(page.locator('.pve-tip')).toHaveText(WORDS.missing);
  await expect(control(page, 'page:summary')).toHaveAttribute('aria-selected', 'true');

  const tasks = page.getByRole('grid', { name: 'Tasks' });
  await tabTo(page, tasks);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: /VM 200 - Start/ })).toContainText('TASK OK');
  await expectNoViolations(page, { within: '[role=dialog]', state: 'the task viewer' });
  await page.keyboard.press('Escape');
  await expect(tasks).toBeFocused();
});

test('a lesson shows the interface on its own', async ({ page }) => {
  await page.goto('/ceph/ceph-in-ten-minutes/');
  const view = page.locator('.cluster-view');
  await page.locator('.in-depth > summary').click();
  await view.evaluate((element) => element.scrollIntoView());
  await expect(view.getByRole('tree', { name: WORDS.folder })).toBeVisible();
  await control(page, 'tab:PMX2').click();
  await control(page, 'tree:qemu/100').click();
  await expect(view.locator('.pve-title')).toContainText('100 (W2016-BCST)');
  await expectNoViolations(page, { within: '.cluster-view', bothThemes: false });
});

test('a long tree and a long grid reach their last entries', async ({ page }) => {
  await openSandbox(page);
  await typeInShell(
    page,
    'for id in $(seq 200 279); do echo "name: vm$id" > /etc/pve/qemu-server/$id.conf; done',
  );
  await expect(control(page, 'tree:qemu/200')).toBeVisible();
  await page.getByRole('tree').press('End');
  await expect(control(page, 'tree:storage/PMX2/vmdata')).toBeInViewport();
  await expect(control(page, 'tree:qemu/200')).toHaveCount(0);
  await page.keyboard.press('Home');
  await control(page, 'page:search').click();
  await page.getByRole('grid', { name: 'Search' }).press('End');
  await expect(control(page, 'row:storage/PMX2/vmdata')).toBeInViewport();
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true });

  test('the panel, the context menu and the tasks can be reached by tapping', async ({ page }) => {
    await openSandbox(page);
    const pane = (name: string) => page.locator('.pve-panes').getByRole('button', { name });
    await control(page, 'tree:qemu/100').tap();
    await control(page, 'page:replication').tap();
    await expect(control(page, 'row:100-0')).toBeInViewport();
    await control(page, 'page:firewall').tap({ force: true });
    await expect(page.locator('.pve-tip')).toHaveText('Not simulated');
    await expectNoViolations(page, { within: '.pve', bothThemes: false });

    await pane('Resource tree').tap();
    await page.getByRole('button', { name: 'Context menu of 100 (web)' }).tap();
    await page.getByRole('menuitem', { name: 'Migrate' }).tap();
    await expect(page.getByRole('dialog')).toContainText('Target node');
    await control(page, 'close').tap();

    await pane('Tasks').tap();
    await page.locator('.pve-logs .pve-open').first().tap();
    await expect(page.getByRole('dialog')).toContainText('TASK OK');
    await expectNoSidewaysScroll(page);
  });
});
