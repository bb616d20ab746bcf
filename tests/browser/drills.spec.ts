import { expect, type Locator, type Page } from '@playwright/test';
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import { namesOf } from '#course/exercise/ticket-names.ts';
import { ticketSummaries } from '#site/exercises/tickets.ts';
import { expectAccessible, expectNoSidewaysScroll } from './support/accessibility.ts';
import { button, press } from './support/buttons.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { probe } from './support/widgets.ts';

const TICKETS = await ticketSummaries('en');

test.use({ viewport: { width: 320, height: 700 } });

/** Reaches the element with Tab alone, then presses Enter. */
async function reachAndEnter(page: Page, element: Locator, text = ''): Promise<void> {
  const findWay = await probe(element, (node) => {
    const here = document.activeElement;
    if (here === node) return 'there';
    return (here?.compareDocumentPosition(node) ?? 0) & Node.DOCUMENT_POSITION_FOLLOWING
      ? 'Tab'
      : 'Shift+Tab';
  });
  for (let presses = 0; presses < 80; presses++) {
    const way = await findWay();
    if (way !== 'there') await page.keyboard.press(way);
    else {
      await page.keyboard.insertText(text);
      return page.keyboard.press('Enter');
    }
  }
  throw new Error(`The keyboard does not reach ${element}.`);
}

test('a drill is solved by keyboard at 320 px, across a closed tab and both languages', async ({
  page,
  context,
}) => {
  const number = caseNumberOf(TICKETS, 'vm-start-2', 3);
  const { a, b, vm } = namesOf(parseCase(TICKETS, String(number))?.seed ?? 0);
  await context.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto('/drills/');
  await expect(page.locator('#vm-start a[href]')).toBeVisible();
  await reachAndEnter(page, page.getByLabel('Fallnummer'), '12');
  await expect(page.locator('#drill-case-error')).toContainText('gibt es nicht');
  await expectAccessible(page, 'form:has(#drill-case-error)');
  await page.keyboard.press('Control+a');
  await reachAndEnter(page, page.getByLabel('Fallnummer'), String(number));

  await expect(page.locator('.drill-ticket:has(.guide-help)')).toContainText(`VM ${vm}`);
  expect(page.url()).toMatch(new RegExp(`/drills/ticket/#drill\\?drill=case:${number}$`));
  await reachAndEnter(page, page.getByRole('button', { name: 'Hilfe: Hinweis 1 von 3' }));
  await reachAndEnter(page, page.locator('.wb-pane-tabs button').first());
  await expect(page.locator('[data-picture], .term-state')).toHaveCount(0);
  await reachAndEnter(page, page.getByRole('button', { name: `${a}, Kabel eno2` }));
  await expectAccessible(page);
  await reachAndEnter(page, page.getByRole('button', { name: 'Kabel neu stecken' }));
  await expect(page.locator('.room-jobs')).toContainText('saß nicht richtig');
  await reachAndEnter(page, page.getByRole('button', { name: `${b}, Kabel eno3` }));
  await reachAndEnter(page, page.getByRole('button', { name: 'Kabel neu stecken' }));
  await expect(page.locator('.guide-goals [data-met=true]')).toHaveCount(2);
  await page.close({ runBeforeUnload: true });

  const next = await context.newPage();
  const complaints = collectPageErrors(next);
  await next.goto('/en/drills/');
  await expect(next.locator('#vm-start')).toContainText('In progress');
  await reachAndEnter(next, next.getByRole('link', { name: 'A VM will not start' }));
  await expect(next.locator('.drill-hint h3')).toHaveText('Hint 1 of 3');
  await reachAndEnter(next, next.getByRole('tab', { selected: true }));
  while ((await next.getByRole('tab', { selected: true }).textContent()) !== a)
    await next.keyboard.press('ArrowRight');
  await reachAndEnter(next, next.locator('.term-entry input'), `qm start ${vm}`);
  await next.keyboard.press('Escape');
  await reachAndEnter(next, next.locator('.ticket-fold[aria-expanded=false]'));
  await reachAndEnter(next, next.getByRole('button', { name: 'Wait 60 s' }));
  await expect(next.locator('.guide-goals [data-met=true]')).toHaveCount(3);
  await reachAndEnter(next, next.getByRole('button', { name: 'Close ticket' }));
  await expect(next.getByRole('heading', { name: 'What was the cause?' })).toBeFocused();
  await expectAccessible(next, '[data-pane=guide]');
  await next.keyboard.press('Tab');
  const cause = next.getByRole('radio', { name: 'Both Corosync links were disconnected.' });
  do await next.keyboard.press('ArrowDown');
  while (!(await cause.isChecked()));
  await reachAndEnter(next, next.getByRole('button', { name: 'Answer and show the debrief' }));
  await expect(next.getByRole('heading', { name: 'Incident resolved' })).toBeFocused();
  await expect(next.locator('.drill-help')).toHaveText(/^Help used.*: 1× hint\.$/);
  await expect(next.locator('.drill-answer')).toContainText('Correct.');
  await expect(next.locator('.drill-debrief')).toContainText('Both Corosync links were down');
  await expectAccessible(next, '[data-pane=guide]');
  await reachAndEnter(next, next.getByRole('button', { name: 'Next: Clues' }));
  await expect(next.getByRole('heading', { name: 'Clues' })).toBeFocused();
  await expect(next.locator('.drill-clues [data-status=untyped]')).toHaveCount(4);
  await expectAccessible(next, '[data-pane=guide]');
  await reachAndEnter(next, next.getByRole('button', { name: 'Next: Fix' }));
  await expect(next.locator('.drill-debrief').getByRole('link', { name: /^Quorum/ })).toHaveAttribute(
    'href',
    '/en/clustering/quorum/',
  );
  await expectAccessible(next, '[data-pane=guide]');
  await reachAndEnter(next, next.getByRole('link', { name: 'All tickets' }));
  await expect(next.locator('#vm-start')).toContainText('1 of 3 causes fixed');
  await expect(next.locator('#vm-start')).toContainText('1 with help · 1 named correctly');
  await next.goto('/en/progress/');
  const total = TICKETS.flatMap(({ drills }) => drills).length;
  await expect(next.locator('[data-total=drills]')).toHaveText(`Incidents 1 of ${total} 1 with help`);
  expect(complaints).toEqual([]);
});

test('on a phone the ticket folds above the prompt, and a wide table wraps in columns', async ({ page }) => {
  const number = caseNumberOf(TICKETS, 'replication-1', 3);
  const { a } = namesOf(parseCase(TICKETS, String(number))?.seed ?? 0);
  const [field, log] = [page.locator('.term-entry input'), page.locator('.term-log')];
  await page.setViewportSize({ width: 390, height: 500 });
  await page.goto(`/en/drills/ticket/#drill?drill=case:${number}`);
  await expect(page.locator('.guide-help')).toBeVisible();
  await page.getByRole('tab', { name: a }).click();
  const before = await field.boundingBox();
  await field.pressSequentially('pvesr status');
  await expect(page.locator('.guide-task')).toBeHidden();
  await expect(field).toBeFocused();
  expect(await field.boundingBox()).toEqual(before);
  expect((await log.boundingBox())?.height).toBeGreaterThan(180);
  await field.press('Enter');
  const cell = (hasText: string) => log.locator('.term-cell', { hasText }).first();
  await expect(log.locator('.term-cell').last()).toBeInViewport({ ratio: 0.9 });
  expect((await cell('Target').boundingBox())?.x).toBe((await cell('local/').boundingBox())?.x);
  expect(await log.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  await log.selectText();
  expect(await page.evaluate(() => String(getSelection()))).toMatch(/^JobID {6}Enabled .+ State$/m);
  await expectAccessible(page, '[data-pane=guide]');
});

test('a ticket downloads the texts of no other', async ({ page }) => {
  const scripts: Promise<string>[] = [];
  page.on('response', (response) => {
    if (response.url().endsWith('.js')) scripts.push(response.text().catch(() => ''));
  });
  await page.goto(`/en/drills/ticket/#drill?drill=case:${caseNumberOf(TICKETS, 'space-2', 3)}`);
  await expect(page.locator('.drill-ticket:has(.guide-help)')).toBeVisible();
  const loaded = (await Promise.all(scripts)).join('');
  const teasers = [...TICKETS, ...(await ticketSummaries('de'))].map(({ teaser }) => teaser);
  expect(teasers.filter((teaser) => loaded.includes(teaser))).toEqual([
    TICKETS.find(({ id }) => id === 'space').teaser,
  ]);
});

test("Click mode chosen in the demo also applies to a drill's help, which fits the window", async ({
  page,
}) => {
  const guide = page.locator('.guide');
  const use = async (name: string) => {
    expect(await guide.getByRole('button').count()).toBeLessThanOrEqual(5);
    expect(await page.locator('.button-primary:visible').count()).toBeLessThanOrEqual(1);
    await guide.getByRole('button', { name }).click();
  };
  const expectInView = async (selector: string, words: RegExp) => {
    await expect(guide.locator(selector)).toContainText(words);
    await expect(guide.locator(selector)).toBeInViewport({ ratio: 0.99 });
  };
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/en/live-demo/setting-up/');
  await page.locator('.demo').scrollIntoViewIfNeeded();
  await page.locator('.wb:has(.demo[data-phase=ready])').getByRole('button', { name: 'Click' }).click();
  await page.goto(`/en/drills/ticket/#drill?drill=case:${caseNumberOf(TICKETS, 'replication-2', 3)}`);
  await expect(page.locator('[data-control^="tab:"][aria-pressed=true]')).toBeVisible();
  await expect(page.locator('.guide-help')).toBeVisible();
  await expect(page.locator('[data-pane="web"]')).toBeVisible();
  await expect(page.locator('[data-picture], .browser-tabs .sign')).toHaveCount(0);
  await use('Help: hint 1 of 3');
  await expectInView('.drill-hint', /Replication\s→ Guest \d+, Job 0\s→ Log/);
  await use('(clues)');
  await expectInView('.drill-hint', /Shell.*zpool history/);
  await use('(fix)');
  await expectInView('.drill-hint', /Schedule now/);
  await use('Help: give up');
  await use('Give up and close');
  await guide.getByRole('radio', { name: 'I do not know.' }).check();
  await use('Answer and show the debrief');
  await use('Next: Clues');
  await use('Next: Fix');
  await expectInView('.guide-task', /Shell.*zfs set quota=none.*Schedule now/);
  await expectInView('a[href="/en/how-to/repair-replication/"]', /Repair replication/);
  await button(page, 'Type').click();
  await expectInView('.guide-task', /pvesr schedule-now/);
});

test('a guide is looked up beside the ticket, at no cost and without keeping its answers', async ({
  page,
}) => {
  const complaints = collectPageErrors(page);
  const pane = page.frameLocator('iframe');
  const field = pane.getByRole('searchbox');
  const answered = pane.locator('.guide-check[data-state="done"]');
  const openGuide = async () => {
    await press(page, 'Look it up');
    await expect(field).toBeFocused();
    await page.keyboard.insertText('VM is locked (snapshot-delete)');
    await pane
      .locator('.search-results')
      .getByRole('link', { name: 'Unlock a guest' })
      .first()
      .press('Enter');
    await expect(pane.locator('h1')).toHaveText('Unlock a guest');
  };
  await page.addInitScript(() => localStorage.setItem('quorate-input-mode', 'click'));
  await page.goto('/en/drills/ticket/#drill?drill=case:324599');
  await expect(page.locator('.drill-ticket')).toContainText('needs a command');
  await openGuide();
  await pane.locator('.guide-answers > button').first().click();
  await expect(answered).toHaveCount(1);
  await expect(pane.locator('a[href*="/labs/"]:visible')).toHaveCount(0);
  await expectNoSidewaysScroll(page);
  await press(page, 'Close');
  await expect(button(page, 'Look it up')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(answered).toHaveCount(1);

  await button(page, 'Search').click();
  await expect(field).toHaveValue('VM is locked (snapshot-delete)');
  await expect(pane.locator('.search-results')).toContainText('Unlock a guest');
  await field.fill('this host already contains virtual guests');
  await pane.locator('.search-results a[href*="/error-messages/#"]').first().click();
  await expect(pane.locator(':target')).toBeInViewport();
  await expect(button(page, 'Search')).toBeInViewport({ ratio: 1 });
  await button(page, 'Search').click();
  await expect(field).toHaveValue(/virtual guests/);
  await field.fill('A VM will not start');
  await pane.locator('.search-results a[href*="/drills/"]').first().click();
  await expect(page.locator('.look-up [role="status"]')).toContainText('cannot open that page');
  await button(page, 'Close').click();
  for (const name of ['Close ticket', 'Give up and close']) await press(page, name);
  await page.getByRole('radio', { name: 'I do not know.' }).check();
  await button(page, 'Answer and show the debrief').click();
  await expect(page.locator('.drill-help')).toHaveText('You used no help.');

  await page.getByRole('link', { name: 'Same ticket, new incident' }).click();
  await openGuide();
  await expect(pane.locator('.guide-check[data-state="open"]').first()).toBeVisible();
  await expect(answered).toHaveCount(0);
  expect(await page.evaluate(() => Object.keys(sessionStorage).join())).not.toContain('how-to');
  expect(complaints).toEqual([]);
});
