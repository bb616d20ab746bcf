import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget } from '../support/widgets.ts';

interface WidgetCase {
  readonly id: string;
  readonly slug: string;
  /** Names that `zpool status` must show for the widget's initial pool. */
  readonly vdevs: readonly string[];
  readonly disks: number;
}

const WIDGETS: readonly WidgetCase[] = [
  { id: 'vdev-builder', slug: 'zfs-limits/usable-capacity/', vdevs: ['raidz2-0', 'sdf'], disks: 8 },
  { id: 'from-a-to-b', slug: 'zfs-limits/growing/', vdevs: ['raidz1-0', 'sdd'], disks: 6 },
  { id: 'remove-check', slug: 'zfs-limits/shrinking/', vdevs: ['mirror-0', 'mirror-1'], disks: 4 },
  { id: 'fill-level', slug: 'zfs-limits/utilisation/', vdevs: ['sda'], disks: 1 },
];
const TRY = { de: 'Im Terminal ausprobieren', en: 'Try it in the terminal' } as const;

for (const [turn, { lang, root }] of LANGUAGES.entries()) {
  for (const { id, slug, vdevs, disks } of WIDGETS.filter((_, at) => at % 2 === turn)) {
    test(`${id} opens a terminal with its disks and its pool (${lang})`, async ({ page }) => {
      await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
      // Blocks that are still sliding when the window shrinks would stick out of it.
      await page.emulateMedia({ reducedMotion: 'reduce' });
      const widget = await openWidget(page, root + slug, id);
      for (const more of await widget.locator('.widget-more > button').all()) await more.click();
      const closed = widget.locator('details:not([open]) > summary');
      while ((await closed.count()) > 0) await closed.first().click();
      await expectNoViolations(page, { within: `#${id}`, state: 'with the way to the terminal' });
      await page.setViewportSize({ width: 320, height: 640 });
      await expectNoSidewaysScroll(page);
      await expectStageFits(widget);
      await page.setViewportSize({ width: 1280, height: 720 });
      await widget.getByRole('link', { name: TRY[lang] }).press('Enter');
      const log = page.locator('.term-log');
      await expect(log).toContainText('zpool create');
      const field = page.locator('.term-entry input');
      await field.fill('zpool status');
      await field.press('Enter');
      await expect(log).toContainText('state: ONLINE');
      for (const name of vdevs) await expect(log).toContainText(name);
      await field.fill('echo "disks: $(ls /dev/sd? | wc -l)."');
      await field.press('Enter');
      await expect(log).toContainText(`disks: ${disks}.`);
      await expect(page.locator('.scene-notice')).toBeEmpty();
    });
  }

  test(`an invalid link to the terminal shows a notice and starts afresh (${lang})`, async ({ page }) => {
    await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
    for (const part of ['bench:9.9~1*4000787030016', 'bench:2.4~7*x', 'bench:2.4,type:reboot', '%E0%A4%A']) {
      await page.goto('about:blank');
      await page.goto(`${root}terminal/#terminal?terminal=${part}`);
      await expect(page.locator('.scene-notice')).not.toBeEmpty();
      await expect(page.locator('.term-log')).toContainText('Debian GNU/Linux');
      await expect(page.locator('.term-log')).not.toContainText('reboot');
    }
  });
}
