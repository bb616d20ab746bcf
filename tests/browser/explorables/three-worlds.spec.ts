import { expect, type Locator } from '@playwright/test';
import { type Bet, writeBet } from '../../../src/widgets/study/bet/model.ts';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from '../support/accessibility.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';
import { expectStageFits, openWidget, showMore, tabTo, typeOver } from '../support/widgets.ts';

const TEXT = {
  de: {
    preset: 'Szenario',
    bet: '5 min Ausfallzeit, 0 s Datenverlust',
    dual: 'ZFS Dual Node',
    lost: '11.039 (3 h 3 min)',
    start: (years: string) => `${years} Jahre simulieren`,
    cancel: 'Abbrechen',
    cancelled: 'Abgebrochen.',
    done: /ZFS Dual Node: \d+ von 50 Jahren ohne Ausfall/,
  },
  en: {
    preset: 'Scenario',
    bet: '5 min downtime, 0 s data loss',
    dual: 'ZFS dual node',
    lost: '11,039 (3 h 3 min)',
    start: (years: string) => `Simulate ${years} years`,
    cancel: 'Cancel',
    cancelled: 'Cancelled.',
    done: /ZFS dual node: \d+ of 50 years without an outage/,
  },
} as const;

const guess = { downtime: { value: 5, unit: 'min' }, lostData: { value: 0, unit: 's' } } as const;
const wager: Bet = { 'single-node': guess, 'dual-node': guess, ceph: guess };

const rowOf = (widget: Locator, name: string) =>
  widget
    .getByRole('row')
    .filter({ has: widget.page().getByRole('rowheader', { name }) })
    .first();

for (const { lang, root, colorScheme } of LANGUAGES) {
  const text = TEXT[lang];

  test(`a preset fault runs on all three architectures, with the bet shown beside it (${lang})`, async ({
    page,
  }) => {
    const complaints = collectPageErrors(page);
    await page.emulateMedia({ colorScheme });
    await page.addInitScript((stored) => localStorage.setItem('quorate.wager', stored), writeBet(wager));
    const arena = await openWidget(page, `${root}stages/same-faults/`, 'arena');
    const dual = rowOf(arena, text.dual);
    await arena.getByRole('button', { name: /Strom abschalten|Cut the power/ }).click();
    await expect(dual).toContainText(text.bet);
    await arena.getByLabel(text.preset).selectOption('F8');
    await expect(dual).toContainText(text.lost);
    await expect(arena.locator('.widget-happened')).toContainText(/11[.,]039/);
    await arena.getByRole('checkbox').press('Space');
    await expect(arena.locator('.chart-axes')).toContainText('3:00:00');
    await expectNoViolations(page, { within: '#arena', bothThemes: false });
    await page.setViewportSize({ width: 320, height: 640 });
    await expectNoSidewaysScroll(page);
    await expectStageFits(arena);
    expect(complaints).toEqual([]);
  });

  test(`a simulation of random years can be cancelled, and a shorter one runs to the end (${lang})`, async ({
    page,
  }) => {
    const complaints = collectPageErrors(page);
    await page.emulateMedia({ colorScheme });
    const years = await openWidget(page, `${root}stages/same-faults/`, 'years');
    const happened = years.locator('.widget-happened');
    await years.getByRole('button', { name: text.start(lang === 'de' ? '1.000' : '1,000') }).press('Enter');
    await expect(years.getByRole('progressbar')).toBeVisible();
    // Start and Cancel are the same button, so the focus stays on it.
    await expect(years.getByRole('button', { name: text.cancel })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(happened).toContainText(text.cancelled);
    await expect(years.getByRole('progressbar')).toHaveCount(0);

    await showMore(years);
    await years.getByRole('radio', { name: '50', exact: true }).check();
    await years.getByRole('button', { name: text.start('50') }).press('Enter');
    await expect(happened).toContainText(text.done, { timeout: 60_000 });
    const counts = await rowOf(years.getByRole('table', { name: /nach Ausfallzeit|by downtime/ }), text.dual)
      .getByRole('cell')
      .allTextContents();
    expect(counts.reduce((sum, count) => sum + Number(count), 0)).toBe(50);
    await expectNoViolations(page, { within: '#years', bothThemes: false });
    await page.setViewportSize({ width: 320, height: 640 });
    await expectNoSidewaysScroll(page);
    await expectStageFits(years);
    expect(complaints).toEqual([]);
  });
}

test('a custom fault sequence is built by keyboard and restored from its link', async ({ page }) => {
  const arena = await openWidget(page, '/stages/same-faults/', 'arena');
  const dual = rowOf(arena, 'ZFS Dual Node');
  const add = arena.getByRole('button', { name: 'Fehler hinzufügen' });
  const fold = arena.getByText('Eigene Fehlerfolge und Zeitverlauf');
  await arena.getByLabel('Szenario').selectOption('F3');
  await fold.press('Enter');
  await tabTo(page, add);
  await page.keyboard.press('Enter');
  await tabTo(page, arena.getByLabel('Fehler 2', { exact: true }), 'Shift+Tab');
  await page.keyboard.type('Der Host');
  await tabTo(page, arena.getByRole('textbox', { name: 'Zeitpunkt von Fehler 2' }));
  await typeOver(page, '1');
  await expect(arena.getByLabel('Szenario')).toHaveValue('own');
  await expect(dual).toContainText('Kein Node hat das Quorum');
  const seen = await dual.textContent();

  await page.reload();
  await fold.press('Enter');
  await expect(arena.getByLabel('Fehler 2', { exact: true })).toHaveValue('witness');
  await expect(dual).toHaveText(seen ?? '');

  await arena.getByRole('button', { name: 'Fehler 2 entfernen' }).press('Enter');
  await expect(add).toBeFocused();
  await expect(arena.getByLabel('Szenario')).toHaveValue('F3');
});
