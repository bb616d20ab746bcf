import { expect, type Locator, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from '../support/accessibility.ts';
import { test } from '../support/test.ts';
import {
  expandSection,
  expectStageFits,
  expectStill,
  openWidget,
  resetWidget,
  showMore,
  tabTo,
  typeOver,
} from '../support/widgets.ts';

interface State {
  readonly name: string;
  /** The link settings that produce this state. */
  readonly link: string;
  readonly says: RegExp;
  /** Whether to expand the collapsed panels. */
  readonly opens?: boolean;
}

interface WidgetCase {
  readonly id: string;
  readonly slug: string;
  readonly first: RegExp;
  readonly states: readonly State[];
}

const WIDGETS: readonly WidgetCase[] = [
  {
    id: 'vdev-builder',
    slug: 'zfs-limits/usable-capacity/',
    first: /14[,.]4.TiB/,
    states: [
      { name: 'first', link: '', says: /14[,.]4.TiB/, opens: true },
      {
        name: 'dRAID',
        link: 'disks:24*hdd8,vdevs:draid2_8_2.0-23,data:file',
        says: /128.TiB/,
        opens: true,
      },
      {
        name: 'refused',
        link: 'disks:4*hdd4~1*ssd960,vdevs:stripe.3~raidz1.0-2.4,data:volume',
        says: /mismatched replication level: both disk and raidz vdevs are present/,
      },
      {
        name: 'impossible',
        link: 'disks:4*hdd4,vdevs:raidz3.0-1',
        says: /raidz3 requires at least 4 devices/,
      },
      { name: 'empty', link: 'disks:,vdevs:', says: /(ein Daten-vdev hinzu|add a data vdev)/ },
      {
        name: 'every role',
        link: 'disks:11*hdd4,vdevs:raidz1.0-3~special.mirror.4-5~log.mirror.6-7~cache.stripe.8~spare.stripe.9',
        says: /special mirror-1/,
      },
      { name: 'a hundred disks', link: 'disks:100*hdd4,vdevs:raidz3.0-49~raidz3.50-99', says: /raidz3-1/ },
    ],
  },
  {
    id: 'expansion-game',
    slug: 'zfs-limits/growing/',
    first: /Add one disk/,
    states: [
      { name: 'refused', link: 'level:reuse,moves:add.tank.sdf', says: /mismatched replication level/ },
      {
        name: 'dead end',
        link: 'level:widen,moves:add.-f.tank.sdd',
        says: /nicht mehr erreichbar|out of reach/,
      },
      {
        name: 'free play',
        link: 'level:free,moves:attach.tank.raidz1-0.sdg',
        says: /RAIDZ1 \(3.×.4.TB \+ 1.×.8.TB\)/,
      },
      { name: 'lost', link: 'moves:add.tank.sdb', says: /Pool ist verloren|pool is lost/ },
      { name: 'solved', link: 'moves:attach.tank.sda.sdb', says: /Gelöst|Solved/ },
    ],
  },
  {
    id: 'fill-level',
    slug: 'zfs-limits/utilisation/',
    first: /60.%/,
    states: [
      { name: 'first', link: '', says: /60.%/ },
      { name: 'nearly full', link: 'level:90', says: /46 (von|of) 198/ },
      { name: 'full', link: 'level:100', says: /No space left on device/ },
      {
        name: 'held',
        link: 'level:100,deleted:40,snapshot:yes',
        says: /(hält sie fest|still held by the snapshot)/,
      },
      { name: 'empty', link: 'level:0', says: /198/ },
    ],
  },
  {
    id: 'from-a-to-b',
    slug: 'zfs-limits/growing/',
    first: /raidz1-0/,
    states: [
      { name: 'new pool', link: '', says: /zpool create -o ashift=12 tank2 raidz2/, opens: true },
      {
        name: 'later version',
        link: 'wanted:raidz1.5.hdd4,zfs:2.1',
        says: /(mindestens|at least) OpenZFS 2\.3/,
      },
      {
        name: 'a way',
        link: 'start:mirror.2.hdd4,free:2.hdd8,wanted:mirror.2.hdd8,zfs:2.4',
        says: /zpool online -e tank sdd/,
      },
      {
        name: 'forced',
        link: 'start:mirror.2.hdd4,free:3.hdd4,wanted:mirror.2.hdd4~raidz2.3.hdd4,zfs:2.4',
        says: /zpool add --allow-replication-mismatch tank raidz2/,
      },
      {
        name: 'same',
        link: 'start:mirror.2.hdd4,wanted:mirror.2.hdd4,free:',
        says: /nichts zu tun|nothing to do/,
      },
      { name: 'unclear', link: 'wanted:raidz3.2.hdd4', says: /raidz3 (braucht|needs)/ },
    ],
  },
  {
    id: 'remove-check',
    slug: 'zfs-limits/shrinking/',
    first: /zpool remove -w tank mirror-1/,
    states: [
      { name: 'allowed', link: '', says: /zpool remove -w tank mirror-1/ },
      {
        name: 'raidz',
        link: 'rows:data.raidz1.3.12~data.stripe.1.12~cache.stripe.2.12,vdev:sdd',
        says: /all top-level vdevs must have the same sector size and not be raidz/,
      },
      {
        name: 'missing disk',
        link: 'trouble:missing-disk,vdev:mirror-0',
        says: /removal may already be in progress/,
      },
      { name: 'no space', link: 'used:70', says: /out of space/ },
      { name: 'no pool', link: 'rows:', says: /nicht lesen|cannot be read/ },
    ],
  },
];

/** Puts the open page into a state by changing the URL fragment. */
async function show(page: Page, widget: Locator, id: string, { link, opens }: State): Promise<void> {
  if (link !== '')
    await page.evaluate((hash) => {
      location.hash = hash;
    }, `${id}?${id}=${link}`);
  if (!opens) return;
  await showMore(widget);
  const closed = widget.locator('details:not([open]) > summary');
  while ((await closed.count()) > 0) await closed.first().click();
}

for (const { id, slug, states } of WIDGETS) {
  for (const { lang, root } of LANGUAGES) {
    test.describe(`${id} in ${lang}`, () => {
      test('each state shows the expected text and fits 320 px, and the German page passes axe', async ({
        page,
      }) => {
        test.setTimeout(240_000);
        // Blocks that are still sliding when the window shrinks would stick out of it.
        await page.emulateMedia({ reducedMotion: 'reduce' });
        const widget = await openWidget(page, root + slug, id);
        for (const state of states) {
          await show(page, widget, id, state);
          await expect(widget).toContainText(state.says);
          // Both languages have the same markup and colours. Their words and widths differ.
          if (lang === 'de') {
            // A control that has scrolled under the sticky header would count as overlapping its links.
            await widget.evaluate((element) => element.scrollIntoView());
            // So would one under the page's contents, until they have faded out.
            for (const contents of await page.locator('.on-this-page details').all())
              await expect(contents).toHaveCSS('opacity', '0');
            await expectNoViolations(page, { within: `#${id}`, state: state.name });
          }
          await page.setViewportSize({ width: 320, height: 640 });
          await expectNoSidewaysScroll(page);
          await expectStageFits(widget);
          if (lang === 'de') await page.setViewportSize({ width: 1280, height: 720 });
        }
      });
    });
  }
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('each widget shows its initial result', async ({ page }) => {
    for (const { id, slug, first } of WIDGETS) await expectStill(page, `/en/${slug}`, id, first);
  });
});

// pool-tool.spec.ts covers the pool tool's link.
for (const { id, slug } of WIDGETS.filter((widget) => ['vdev-builder', 'fill-level'].includes(widget.id))) {
  test(`${id}: settings are saved in the link and restored from it`, async ({ page, context }) => {
    const widget = await openWidget(page, `/${slug}`, id);
    await showMore(widget);
    for (const fold of await widget.locator('.widget-fold > summary').all()) await fold.click();
    for (const box of await widget.getByRole('checkbox').all()) await box.check();
    for (const radio of (await widget.getByRole('radio').all()).slice(-1)) await radio.check();
    for (const select of (await widget.getByRole('combobox').all()).slice(-1))
      await select.selectOption({ index: 0 });
    const stage = await widget.locator('.widget-stage').textContent();
    const again = await context.newPage();
    const copy = await openWidget(again, page.url(), id);
    await expect.poll(() => copy.locator('.widget-stage').textContent()).toBe(stage);
  });
}

test('vdev builder: a pool is typed, corrected and changed by keyboard alone', async ({ page }) => {
  const widget = await openWidget(page, '/zfs-limits/usable-capacity/', 'vdev-builder');
  await showMore(widget);
  await expandSection(widget, /^Befehl/);
  const line = widget.getByRole('textbox', { name: 'Befehl, der diesen Pool anlegt' });
  await tabTo(page, line);
  await typeOver(page, 'zpool create tank mirror sda xyz');
  await expect(widget).toContainText('„xyz“ ist weder ein vdev-Typ noch eine Disk');
  await expect(line).toHaveValue('zpool create tank mirror sda xyz');
  await expect(widget).toContainText(/14,4.TiB/);
  await typeOver(page, 'zpool create tank mirror sda sdb mirror sdc sdd');
  await expect(widget).toContainText(/2 × Mirror mit 2 Disks: 7,83.TB nutzbar/);
  await page.keyboard.press('Tab');
  await expect(line).toHaveValue('zpool create -o ashift=12 tank mirror sda sdb mirror sdc sdd');
});

test('vdev builder: a special vdev is added, weakened and lost by keyboard', async ({ page }) => {
  const widget = await openWidget(page, '/en/tools/vdev-builder/', 'vdev-builder');
  await expandSection(widget, /^Custom layout/);
  await tabTo(page, widget.getByRole('button', { name: 'Add: Special' }));
  await page.keyboard.press('Enter');
  await expect(widget).toContainText('a mirror of 3 disks. In a pool with RAIDZ, it can never be removed.');
  await widget.getByRole('group', { name: 'Special 2' }).getByLabel('Disks per vdev').selectOption('2');
  await expect(widget).toContainText('raidz and mirror vdevs with different redundancy, 2 vs. 1 (2-way)');
  await expandSection(widget, /^Options/);
  await widget.getByRole('checkbox', { name: 'Force (-f)' }).press('Space');
  await expect(widget).toContainText('Creating it needs -f');
  await expandSection(widget, /^Command/);
  await expect(widget.getByLabel('Command that creates')).toHaveValue(/-f .* sdf special mirror sdg sdh$/);
  await widget.getByRole('button', { name: /^sdg/ }).press('Space');
  await expect(widget).toContainText('The pool is degraded');
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('Space');
  await expect(widget).toContainText('The pool is lost');
  await expect(widget.locator('.vb-board')).not.toContainText('tolerates');
  await resetWidget(widget);
  await expect(widget).toContainText(/RAIDZ2 of 6 disks: 15\.8.TB/);
  await expect(widget).not.toContainText('The pool is lost');
});

test('fill level: the pool is filled and data is deleted by keyboard', async ({ page }) => {
  const widget = await openWidget(page, '/zfs-limits/utilisation/', 'fill-level');
  await showMore(widget);
  const level = widget.getByRole('slider', { name: /^Füllstand/ });
  await tabTo(page, level);
  await page.keyboard.press('End');
  await expect(widget).toContainText('Jedes Schreiben endet mit „No space left on device“');
  await tabTo(page, widget.getByRole('slider', { name: /^Danach löschen/ }));
  for (let i = 0; i < 5; i++) await page.keyboard.press('ArrowRight');
  await expect(widget).toContainText(/sind noch verfügbar/);
  await tabTo(page, widget.getByRole('checkbox'));
  await page.keyboard.press('Space');
  await expect(widget).toContainText('der Snapshot hält sie fest');
  await expandSection(widget, /^Ein Metaslab/);
  const number = widget.getByRole('textbox', { name: 'Nummer des Metaslabs' });
  await number.fill('198');
  await expect(widget).toContainText('Der größte mögliche Wert ist 197');
  await number.fill('7');
  await expect(widget).toContainText(/Metaslab 7: /);
});

test('pool tool: the limit of a removal is guessed and found by keyboard', async ({ page }) => {
  const widget = await openWidget(page, '/en/zfs-limits/shrinking/', 'remove-check');
  await widget.getByRole('button', { name: /^About 50/ }).press('Enter');
  await widget.getByRole('slider', { name: 'Usage' }).press('End');
  await expect(widget).toContainText('cannot remove mirror-1: out of space');
  await expect(widget).toContainText('You guessed right.');
});

test('a damaged link shows a notice and the initial values', async ({ page }) => {
  const [{ id, slug, first }] = WIDGETS;
  const widget = await openWidget(page, `/en/${slug}#?${id}=%E0%A4%A`, id);
  await expect(widget.getByText('cannot be read')).toBeVisible();
  await expect(widget).toContainText(first);
});
