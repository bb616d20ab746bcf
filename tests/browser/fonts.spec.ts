import { expect } from '@playwright/test';
import { test } from './support/test.ts';

const LAB = '/labs/lab-10/';

test.use({ viewport: { width: 1366, height: 768 } });

test('pages are set in the fonts that the tests bring', async ({ page }) => {
  test.skip(process.platform !== 'linux', 'Only Linux takes its fonts from fontconfig.');
  await page.goto(LAB);
  const devTools = await page.context().newCDPSession(page);
  await devTools.send('DOM.enable');
  await devTools.send('CSS.enable');
  const { root } = await devTools.send('DOM.getDocument');
  const fontsOf = async (selector: string) => {
    const node = await devTools.send('DOM.querySelector', { nodeId: root.nodeId, selector });
    const { fonts } = await devTools.send('CSS.getPlatformFontsForNode', node);
    return fonts.map(({ familyName }) => familyName);
  };
  await expect.poll(() => fontsOf('.guide h2')).toEqual(['Arimo']);
  expect(await fontsOf('.step-command code')).toEqual(['Cousine']);
});

test('a command in a lab is a target of 24 px in a font of any height', async ({ page }) => {
  await page.goto(LAB);
  await page.addStyleTag({ content: '.guide * { font-size: 6px !important }' });
  const command = page.locator('.guide-task button.step-command').first();
  await expect.poll(async () => (await command.boundingBox())?.height).toBeGreaterThanOrEqual(24);
});
