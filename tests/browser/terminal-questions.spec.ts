/** What a screen reader gets when a program asks something. `terminal.dom.test.tsx` covers the plain terminal. */
import { expect } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { test } from './support/test.ts';

const USUAL_NAME = 'Befehlszeile auf PMX1';
const PROMPT = "root@192.0.2.20's password:";

test('the full terminal speaks each question, names the field after it, and never speaks a password', async ({
  page,
}) => {
  const spoken = await recordAnnouncements(page);
  const times = (question: string) => spoken.filter((text) => text.includes(question)).length;
  const output = page.locator('.term-twin');
  const field = page.locator(':focus');
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'rich'));
  await page.goto('/terminal/');
  await expect(output).toContainText('Debian GNU/Linux');
  await page.getByRole('textbox', { name: USUAL_NAME }).focus();
  await expect(field).toHaveAccessibleDescription(/Esc, dann Tab.*Strg\+Komma.*Fokusmodus/);

  const question = "rm: remove regular empty file 'a'?";
  await page.keyboard.type('touch a; rm -i a\n');
  await expect.poll(() => times(question)).toBe(1);
  await expect(field).toHaveAccessibleName(question);
  await expect.poll(async () => (await output.textContent()).trim().endsWith(question)).toBe(true);
  await page.keyboard.type('n\n');
  await expect(field).toHaveAccessibleName(USUAL_NAME);

  await page.keyboard.type('ssh -o StrictHostKeyChecking=no root@192.0.2.20\n');
  await expect(field).toHaveAccessibleName(PROMPT);
  await expect(output).toContainText(PROMPT);
  await expect.poll(() => spoken.join()).toContain('StrictHostKeyChecking');
  await expectNoViolations(page, { within: '.term' });

  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(page.locator('.term-panel :is(input, textarea):focus')).toHaveCount(0);
  await page.locator('.term-rich').click();
  await page.keyboard.type('WRONG');
  await expect(field).toHaveAttribute('type', 'password');
  await expect(field).toHaveValue('WRONG');
  expect(await page.locator('.term-panel').innerHTML()).not.toContain('WRONG');
  // Once for the prompt, and once for returning to the field.
  expect(times(PROMPT)).toBe(2);

  await page.keyboard.press('Enter');
  await expect.poll(() => spoken.join()).toContain('Permission denied');
  await expect.poll(() => times(PROMPT)).toBe(3);
  await expect(field).toHaveAccessibleName(PROMPT);
  await page.keyboard.type('proxmox\n');
  await expect(field).toHaveAccessibleName(USUAL_NAME);
  await expect(field).not.toHaveAttribute('type', 'password');
  await expect(output).not.toContainText('proxmox');
  await page.keyboard.type('echo $((6 * 7))x\n');
  await expect.poll(() => spoken.join()).toContain('42x');
  expect([times(question), times(PROMPT)]).toEqual([1, 3]);
  expect(spoken.join('\n')).not.toMatch(/WRONG|proxmox/);
});
