/** Playwright needs its own patched Firefox. Puppeteer drives the one that users have. */
import { expect } from '@playwright/test';
import puppeteer from 'puppeteer-core';
import { findFirefox } from '#tools/browser/programs.ts';
import { RETRY_AFTER_MS, WAIT_LIMIT_MS } from '#tools/browser/time-limits.ts';
import { DECK, LAB, QUIZ } from './support/journeys.ts';
import { test } from './support/servers.ts';

test('the landing page, a lab, a quiz and the deck work in Firefox', async ({ nginx }) => {
  await using browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath: findFirefox(),
    // Headless Firefox reports no mouse, and would get the terminal for touch screens.
    extraPrefsFirefox: { 'ui.primaryPointerCapabilities': 6 },
    defaultViewport: { width: 1366, height: 768 },
    timeout: WAIT_LIMIT_MS,
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(WAIT_LIMIT_MS);
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  const see = (selector: string) => page.waitForSelector(selector, { visible: true });
  const click = (selector: string) => page.locator(selector).click();
  const textOf = (selector: string) =>
    expect.poll(() => page.$$eval(selector, (all) => all.map((one) => one.textContent).join()));

  await page.goto(nginx);
  expect(await page.evaluate(() => navigator.userAgent)).toContain('Firefox/');
  expect(await page.$('#old-browser[hidden]')).not.toBeNull();
  await click('astro-island:not([ssr]) .failover-run');
  await see('[data-node=PMX1][data-power=off]');
  await textOf('[data-counter=lost]').toMatch(/[1-9]/);

  await page.goto(nginx + LAB);
  await see('.guide-steps > button');
  await click('.term-entry input');
  await page.keyboard.type('pveversion\n');
  await textOf('.xterm-rows').toContain('pve-manager/');
  const version = await page.$eval(
    '.xterm-rows',
    (rows) => /pve-manager\/([\d.]+)/.exec(rows.textContent)?.[1],
  );
  await click(`form.question label::-p-text(${version})`);
  await click('.guide [type=submit]');
  await click('.lab-next');
  await textOf('.guide-steps > button').toContain('2');

  await page.goto(nginx + QUIZ);
  await click('.quiz-start button:enabled');
  await see('.quiz legend');
  await (await page.$('.quiz input:is([type=radio], [type=checkbox])'))?.click();
  await (await page.$('.quiz input[type=text]'))?.type('1');
  for (const [index, select] of (await page.$$('.quiz select')).entries())
    await select.select(await select.evaluate((element, at) => element.options[at].value, index + 1));
  await click('.quiz button[type=submit]');
  // A click at once on the same spot would count as a double click.
  await (await see('.quiz button[type=button].button-primary'))?.press('Enter');
  await see('.question-steps i:nth-child(2)[data-reached], .quiz-result-title');

  await page.goto(nginx + DECK);
  const first = await (await see('.slide[data-place=current]'))?.evaluate(({ id }) => id);
  await expect(async () => {
    await page.keyboard.press('PageDown');
    await page.waitForSelector(`.slide[data-place=current]:not([id="${first}"])`, {
      timeout: RETRY_AFTER_MS,
    });
  }).toPass();
  expect(errors).toEqual([]);
});
