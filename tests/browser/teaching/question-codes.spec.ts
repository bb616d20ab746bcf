/** Each question's QR code is read as a phone would read it, and opens that question. */
import { expect, type Locator, type Page } from '@playwright/test';
import decodeQR from 'qr/decode.js';
import { serializeDeck } from '#presenter/custom/deck.ts';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { currentSlide, OWN_DECK, openDeck, saveDeck } from '../support/deck.ts';
import { expectStep } from '../support/demo.ts';
import { test } from '../support/test.ts';

const PIXELS = 400;

/** Paints the drawing that the page shows, and decodes its pixels. */
async function scan(code: Locator): Promise<string> {
  await expect(code).toBeVisible();
  const pixels = await code.evaluate(async (svg, size) => {
    const image = new Image();
    image.src = `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(svg))}`;
    await image.decode();
    const canvas = new OffscreenCanvas(size, size).getContext('2d');
    canvas.drawImage(image, 0, 0, size, size);
    return new Uint8Array(canvas.getImageData(0, 0, size, size).data).toBase64();
  }, PIXELS);
  return decodeQR({ width: PIXELS, height: PIXELS, data: Buffer.from(pixels, 'base64') });
}

/** Reads the code that Q shows, and hides it again. */
async function scanOnRequest(page: Page): Promise<string> {
  const code = page.locator('.stage > .stage-code svg');
  await page.keyboard.press('q');
  const address = await scan(code);
  await page.keyboard.press('q');
  await expect(code).toHaveCount(0);
  return address;
}

async function openPhone(page: Page): Promise<Page> {
  const phone = await page.context().newPage();
  await phone.setViewportSize({ width: 320, height: 640 });
  return phone;
}

for (const root of ['/', '/en/']) {
  test(`the code of each of the webinar’s questions opens that question (${root})`, async ({ page }) => {
    await openDeck(page, `${root}presenter/webinar/?view=solo`);
    const phone = await openPhone(page);
    const slide = currentSlide(page);
    const numbers: number[] = [];
    const expectQuestion = async (address: string) => {
      const number = /(?:Frage|Question) (\d):/.exec(await slide.locator('.slide-sheet').innerText())?.[1];
      await phone.goto('about:blank');
      await phone.goto(address);
      const question = phone.locator('.phone-question:has(:target)');
      await expect(question.locator('h2')).toBeInViewport({ ratio: 1 });
      await expect(question.locator('h2')).toHaveText(new RegExp(`^\\s*${number}\\. `));
      await expect(question.locator('li')).toHaveText(
        await slide.locator('.lettered-answers li').allTextContents(),
      );
      numbers.push(Number(number));
    };
    const asking = await page
      .locator('.slide:has([data-poll])')
      .evaluateAll((all) => all.map(({ id }) => id));
    for (const id of asking) {
      await page.evaluate((anchor) => location.assign(`#${anchor}`), id);
      await expect(slide).toHaveId(id);
      const address = await scan(slide.locator('.course-code svg'));
      expect(await scanOnRequest(page)).toBe(address);
      await expectQuestion(address);
    }
    await page.evaluate(() => location.assign('#slide-12'));
    await expectStep(page, 'two-of-two', 'ready');
    await page.getByRole('button', { name: /Jump to step|Zu Schritt springen/ }).click();
    await page.getByRole('button', { name: /^\d+\. .*(Cut the power to|Stromausfall auf) PMX1/ }).click();
    await expectStep(page, 'plug', 'ready');
    await expectQuestion(await scanOnRequest(page));
    expect(numbers.sort()).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test(`the code of an own deck’s question opens that question (${root})`, async ({ page, context }) => {
    const text = { kind: 'question', id: 'slide-own-1', key: 'M1-Q1', notes: '', seconds: 60 } as const;
    const entries = await (await page.request.get(`${root}questions/pictures.json`)).json();
    const picture = { ...text, id: 'slide-own-2', key: entries[0].example };
    await saveDeck(context, serializeDeck({ slides: [text, picture] }));
    await openDeck(page, `${root}${OWN_DECK}`);
    const phone = await openPhone(page);
    const slide = currentSlide(page);
    for (const number of [1, 2]) {
      await expect(slide.locator('h2')).toHaveText(new RegExp(`^(Frage|Question) ${number}$`));
      const [label, question] = (await slide.getAttribute('data-title')).split(/: (.*)/s);
      await phone.goto(await scanOnRequest(page));
      await expect(phone.locator('.linked-question')).toContainText(label);
      await expect(phone.locator('.linked-question')).toContainText(question);
      await expect(phone.locator('.phone-question:visible')).toHaveCount(0);
      if (number === 1)
        await expect(phone.locator('.answer-text')).toHaveText(
          await slide.locator('.own-choices li').allTextContents(),
        );
      await expectNoSidewaysScroll(phone);
      await page.keyboard.press('Shift+ArrowRight');
    }
    await expectNoViolations(phone, { state: 'own question', bothThemes: false });
  });
}
