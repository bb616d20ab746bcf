/** What a screen reader gets when a program asks something. */
import { expect, type Page } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { recordAnnouncements } from './support/announcements.ts';
import { test } from './support/test.ts';

const USUAL_NAME = 'Befehlszeile auf PMX1';

for (const kind of ['plain', 'rich']) {
  test.describe(`the ${kind} terminal`, () => {
    const outputOf = (page: Page) => page.locator(kind === 'plain' ? '.term-log' : '.term-twin');

    let spoken: string[];

    test.beforeEach(async ({ page }) => {
      spoken = await recordAnnouncements(page);
      await page.addInitScript((value) => localStorage.setItem('quorate-terminal', value), kind);
      await page.goto('/terminal/');
      await expect(outputOf(page)).toContainText('Debian GNU/Linux');
      await page.getByRole('textbox', { name: USUAL_NAME }).focus();
    });

    test('speaks each question once, and names the field after it', async ({ page }) => {
      const times = (question: string) => spoken.filter((text) => text.includes(question)).length;
      const field = page.locator(':focus');
      await expect(field).toHaveAccessibleDescription(/Esc, dann Tab.*Strg\+Komma.*Fokusmodus/);
      const [first, second] = ['a', 'b'].map((file) => `rm: remove regular empty file '${file}'?`);
      await page.keyboard.type('touch a b; rm -i a a b\n');
      for (const [question, count] of [
        [first, 1],
        [first, 2],
        [second, 1],
      ] as const) {
        await expect.poll(() => times(question)).toBe(count);
        await expect(field).toHaveAccessibleName(question);
        await expect
          .poll(async () => (await outputOf(page).textContent()).trim().endsWith(question))
          .toBe(true);
        await page.keyboard.type('n\n');
      }
      await expect(field).toHaveAccessibleName(USUAL_NAME);
      await expect(outputOf(page)).toContainText(`${second} n`);
      expect([times(first), times(second)]).toEqual([2, 1]);
    });

    test('speaks a password prompt again after a wrong password, and never the password', async ({
      page,
    }) => {
      const prompt = "root@192.0.2.20's password:";
      const times = () => spoken.filter((text) => text.includes(prompt)).length;
      const field = page.locator(':focus');
      await page.keyboard.type('ssh -o StrictHostKeyChecking=no root@192.0.2.20\n');
      await expect(field).toHaveAccessibleName(prompt);
      await expect(outputOf(page)).toContainText(prompt);
      await expect.poll(() => spoken.join()).toContain('StrictHostKeyChecking');
      await expectNoViolations(page);

      await page.keyboard.press('Escape');
      await page.keyboard.press('Tab');
      await expect(page.locator('.term-panel :is(input, textarea):focus')).toHaveCount(0);
      await page.locator(kind === 'plain' ? '.term-log' : '.term-rich').click();
      await page.keyboard.type('WRONG');
      await expect(field).toHaveAttribute('type', 'password');
      await expect(field).toHaveValue('WRONG');
      expect(await page.locator('.term-panel').innerHTML()).not.toContain('WRONG');
      // Once for the prompt, and once for returning to the field.
      expect(times()).toBe(2);

      await page.keyboard.press('Enter');
      await expect(outputOf(page)).toContainText('Permission denied');
      await expect.poll(() => spoken.join()).toContain('Permission denied');
      await expect.poll(times).toBe(3);
      await expect(field).toHaveAccessibleName(prompt);
      await page.keyboard.type('proxmox\n');
      await expect(field).toHaveAccessibleName(USUAL_NAME);
      await expect(field).not.toHaveAttribute('type', 'password');
      await expect(outputOf(page)).not.toContainText('proxmox');
      await page.keyboard.type('echo $((6 * 7))x\n');
      await expect(outputOf(page)).toContainText('42x');
      await expect.poll(() => spoken.join()).toContain('42x');
      expect(times()).toBe(3);
      expect(spoken.join('\n')).not.toMatch(/WRONG|proxmox/);
    });
  });
}
