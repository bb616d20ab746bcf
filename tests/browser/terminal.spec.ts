import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { press } from './support/buttons.ts';
import { enterLine } from './support/terminal.ts';
import { test } from './support/test.ts';
import { chooseInMenu } from './support/workbench.ts';

/** Stores the preference for the plain or the full terminal, as the widget does. */
async function chooseTerminal(page: Page, kind: 'plain' | 'rich'): Promise<void> {
  await page.addInitScript((value) => localStorage.setItem('quorate-terminal', value), kind);
}

/** Opens the terminal page with the plain input field and waits for the login banner. */
async function openPlain(page: Page): Promise<void> {
  await chooseTerminal(page, 'plain');
  await page.goto('/terminal/');
  await expect(log(page)).toContainText('Debian GNU/Linux');
}

const log = (page: Page) => page.locator('.term-log');
const field = (page: Page) => page.locator('.term-entry input');

test('the notice of a damaged link, a failed command, nano and a rewound run pass axe', async ({ page }) => {
  await chooseTerminal(page, 'plain');
  await page.goto('/terminal/#terminal?terminal=run:AAAA');
  await expect(page.locator('.scene-notice:visible')).toContainText('lässt sich nicht lesen');
  await page.locator('.command').filter({ hasText: 'pvecm status' }).getByRole('button').click();
  await expect(log(page)).toContainText(/Total votes:\s+3/);
  await enterLine(page, 'pvecm nonsense');
  await expect(page.locator('.term-status')).toContainText('255');
  await expectNoViolations(page);
  await enterLine(page, 'nano note');
  await expect(page.getByLabel('Text der Datei note auf PMX1')).toBeFocused();
  await page.keyboard.type('one');
  await expectNoViolations(page, { within: '.term', state: 'nano' });
  await page.locator('.term').getByRole('button', { name: 'Schließen' }).click();
  await expect(page.getByText('Save modified buffer?')).toBeVisible();
  await expectNoViolations(page, { within: '.term', state: "nano's question", bothThemes: false });
  await page.getByLabel('Zurückspulen').fill('0');
  await expect(page.locator('.tl-present')).toBeVisible();
  await expectNoViolations(page, { within: '[data-pane=timeline]', state: 'the past' });
});

test('everything works with the keyboard alone, and Tab does not trap', async ({ page }) => {
  await openPlain(page);
  await page.getByRole('tab', { name: 'PMX1' }).focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('tab', { name: 'PMX2' })).toBeFocused();
  await page.keyboard.press('Home');
  await expect(page.getByRole('tab', { name: 'PMX1' })).toHaveAttribute('aria-selected', 'true');
  await expect(log(page), 'what fits is no stop').not.toHaveAttribute('tabindex');
  await page.keyboard.press('Tab');
  await expect(field(page)).toBeFocused();
  await page.keyboard.type('seq 60');
  await page.keyboard.press('Enter');
  await expect(log(page)).toContainText('5960');
  await page.keyboard.press('Shift+Tab');
  await expect(log(page), 'what scrolls is a stop').toBeFocused();
  await page.keyboard.press('Tab');
  await expect(field(page)).toBeFocused();
  await page.keyboard.type('cat /etc/hostn');
  await page.keyboard.press('Tab');
  await expect(field(page)).toHaveValue('cat /etc/hostname ');
  await expect(field(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(log(page)).toContainText(/hostname\s*PMX1/);
  await page.keyboard.press('ArrowUp');
  await expect(field(page)).toHaveValue('cat /etc/hostname ');
  await page.keyboard.press('Control+c');
  await expect(field(page)).toHaveValue('');
  await page.keyboard.press('Control+r');
  await page.keyboard.type('hostn');
  await expect(field(page)).toHaveValue('cat /etc/hostname ');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(field(page)).not.toBeFocused();
});

test('a command of a lesson loads and docks a terminal that is out of view', async ({ page }) => {
  await page.setViewportSize({ width: 1100, height: 560 });
  await chooseTerminal(page, 'plain');
  await page.goto('/getting-started/arriving/');
  await page.locator('.in-depth > summary').click();
  const command = page.locator('[data-line="pveversion"]');
  await command.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await command.getByRole('button').click();
  await expect(page.locator('[data-layout="dock"] .term-log')).toContainText('pve-manager/');
  await expect(command).toBeInViewport();
  await expect(field(page)).toBeFocused();
});

test('unfinished input survives switching between the plain and the full terminal', async ({ page }) => {
  const rich = page.locator('.xterm-helper-textarea');
  await openPlain(page);
  await field(page).fill('ha');
  await chooseInMenu(page, 'Volles Terminal');
  await expect(page.locator('.term-twin')).toContainText('root@PMX1');
  await rich.pressSequentially('lf');
  await expectNoViolations(page, { within: '.term' });
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(rich).not.toBeFocused();
  await chooseInMenu(page, 'Einfaches Eingabefeld');
  await expect(field(page)).toHaveValue('half');
});

test('the full terminal announces output once, echoes editing keys, and edits a file with nano', async ({
  page,
}) => {
  const said = await recordAnnouncements(page);
  await chooseTerminal(page, 'rich');
  await page.goto('/terminal/');
  await expect(page.locator('.term-twin')).toContainText('root@PMX1');
  await page.locator('.xterm-helper-textarea').focus();
  await page.keyboard.type('true\n');
  await expect.poll(() => said.join()).toContain('true. Der letzte Befehl');
  said.length = 0;
  await page.keyboard.type('hostname');
  expect(said.filter(Boolean), 'letters are the screen reader’s own').toEqual([]);
  await page.keyboard.press('Enter');
  await expect
    .poll(() => said.filter(Boolean))
    .toEqual(['hostname. PMX1. Der letzte Befehl endete mit Exit-Code 0.']);
  await page.keyboard.press('ArrowUp');
  await expect.poll(() => said.at(-1)).toBe('hostname');
  for (const key of ['Backspace', 'ArrowLeft', 'End']) await page.keyboard.press(key);
  await expect.poll(() => said.slice(2)).toEqual(['e', 'm', 'Zeilenende']);
  await page.keyboard.press('Control+c');
  const screen = page.locator('.term-twin');
  await page.keyboard.type('nano note\n');
  await expect(screen).toContainText('[ New File ]');
  await page.keyboard.type('one\ntwo');
  await page.keyboard.press('Control+o');
  await expect(screen).toContainText('File Name to Write: note');
  await page.keyboard.press('Enter');
  await expect(screen).toContainText('[ Wrote 2 lines ]');
  await page.keyboard.press('Control+x');
  await expect(screen).not.toContainText('GNU nano');
  await page.keyboard.type('cat note\n');
  await expect(screen).toContainText(/cat note\s*one\s*two/);
});

test('a phone shows the plain field, a dozen lines and buttons for special keys', async ({ browser }) => {
  const context = await browser.newContext({
    viewport: { width: 320, height: 640 },
    hasTouch: true,
    isMobile: true,
    locale: 'de-DE',
  });
  const page = await context.newPage();
  await page.goto('/terminal/');
  await log(page).scrollIntoViewIfNeeded();
  await expect(log(page)).toContainText('Debian GNU/Linux');
  await enterLine(page, 'pvecm status');
  await expect(log(page)).toContainText(/Total votes:\s+3/);
  const lines = await log(page).evaluate((element) => {
    const { lineHeight, paddingTop, paddingBottom } = getComputedStyle(element);
    const inside = element.clientHeight - Number.parseFloat(paddingTop) - Number.parseFloat(paddingBottom);
    return Math.round(inside / Number.parseFloat(lineHeight));
  });
  expect(lines).toBeGreaterThanOrEqual(12);
  await field(page).fill('cat /etc/hostn');
  await page.getByRole('button', { name: 'Tab: ergänzen' }).tap();
  await expect(field(page)).toHaveValue('cat /etc/hostname ');
  await page.getByRole('button', { name: 'Senkrechter Strich' }).tap();
  await expect(field(page)).toHaveValue('cat /etc/hostname |');
  await expectNoSidewaysScroll(page);
  await context.close();
});

test('without JavaScript the page says that the terminal needs it', async ({ browser }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto('/terminal/');
  await expect(page.locator('.no-script')).toContainText('Das Terminal braucht JavaScript');
  await expect(page.locator('.no-script')).toBeVisible();
  await expect(field(page)).toBeVisible();
  await context.close();
});

for (const [kind, rows] of [
  ['plain', '.term-log > div'],
  ['rich', '.xterm-rows > div'],
] as const) {
  test(`a tall output can be read from its start, and typing returns to the prompt (${kind})`, async ({
    page,
  }) => {
    await chooseTerminal(page, kind);
    await page.goto('/en/terminal/');
    const line = (hasText: RegExp) => page.locator(rows).filter({ hasText });
    const input = page.locator(kind === 'rich' ? '.xterm-helper-textarea' : '.term-entry input');
    await expect(line(/Debian GNU/).first()).toBeAttached();
    await input.pressSequentially('seq 100');
    await input.press('Enter');
    await expect(line(/^100\s*$/)).toBeInViewport();
    await press(page, 'Go to start of output');
    await expect(line(/seq.100/)).toBeInViewport({ ratio: 0.9 });
    await input.press('x');
    await expect(line(/^100\s*$/)).toBeInViewport();
  });
}
