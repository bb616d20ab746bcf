import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { loadExercise } from '../../../src/site/exercises/index.ts';
import { courseDocument } from '../../../tools/handout/pages.ts';
import { openPrintView, PRINT_VIEWS, savePowerPoint } from '../../../tools/handout/print-view.ts';
import { showDocument } from '../../../tools/handout/show-document.ts';
import { printedIds } from '../support/print-view.ts';
import { test } from '../support/test.ts';

/** The printable area of an A4 sheet, in CSS pixels. */
const PAPER = { width: 672, height: 994 };

const SOLUTION = '.check-solution, .lab-answer';

/**
 * Interactive controls, and panes that stay empty without a running cluster. The calculator's class labels, examples
 * and units are printed, because they show its values.
 */
const SCREEN_ONLY = ':is(.button, select, .wb-panes):not(.calc :is(.ruler-class, .calc-card, .field-unit))';

/** Runs in the page: lists the elements that overflow the paper's right edge or clip their own content. */
function clippedElements(): string[] {
  return [...document.querySelectorAll('body *')].flatMap((piece) => {
    const { right, width } = piece.getBoundingClientRect();
    if (width === 0 || piece.closest('svg, .katex-mathml, .sr-only, thead, .slide-sheet')) return [];
    const isCut =
      piece.scrollWidth > piece.clientWidth + 1 && getComputedStyle(piece).overflowX !== 'visible';
    const isWide = right > document.documentElement.clientWidth + 1;
    return (isCut && piece.clientWidth > 1) || isWide ? [`${piece.tagName} ${piece.className}`] : [];
  });
}

/** Runs in the page: lists the links that would be broken in the PDF. */
function deadLinks(): string[] {
  const links = [...document.querySelectorAll('a[href]')].map((link) => link.getAttribute('href') ?? '');
  return links.filter((href) =>
    href.startsWith('#') ? !document.getElementById(href.slice(1)) : !/^https?:/.test(href),
  );
}

const words = (text: string) => text.replace(/\s+/g, ' ').trim();

/** Runs in the page: returns a picture's size, and whether it has more than one colour. */
async function inspectPicture(base64: string) {
  const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))]));
  const { width, height } = picture;
  const context = new OffscreenCanvas(64, 36).getContext('2d');
  context?.drawImage(picture, 0, 0, 64, 36);
  const pixels = new Uint32Array(context?.getImageData(0, 2, 64, 34).data.buffer ?? []);
  return { width, height, isDrawn: new Set(pixels).size > 1 };
}

const NAME = 'Ada <b>Example</b> & "Co" $&';
const COMPANY = 'Example\vSystems';
const CONTACT = 'ada@example.org';

// A handout has a host of its own, and a shared tab loses the emulation of print when it changes hosts.
test.use({ viewport: PAPER, sharesContext: false });

for (const lang of ['de', 'en'] as const) {
  test(`the printed course has no clipped content or dead links, and ends with the solutions (${lang})`, async ({
    page,
  }) => {
    await page.emulateMedia({ media: 'print' });
    await showDocument(page, courseDocument(lang), { solutions: 'Solutions' });
    expect(await page.evaluate(clippedElements)).toEqual([]);
    expect(await page.evaluate(deadLinks)).toEqual([]);
    await expect(page.locator('article').last().locator('h1')).toHaveText('Solutions');
    await expect(page.locator('article:not(:last-of-type)').locator(SOLUTION)).toHaveCount(0);
    expect(await page.locator('.solutions .lab-answer').count()).toBeGreaterThan(100);
    await expect(page.locator('.demo-steps > li').filter({ visible: true })).toHaveCount(
      (await loadExercise('live-demo')).steps.length,
    );
    await expect(page.locator(SCREEN_ONLY).filter({ visible: true })).toHaveCount(0);
  });

  test(`the printed talk has every slide with its notes (${lang})`, async ({ page, baseURL }) => {
    await openPrintView(page, PRINT_VIEWS.allSlides, { site: new URL(baseURL ?? '').href, lang });
    await page.emulateMedia({ media: 'print' });
    expect(await page.evaluate(clippedElements)).toEqual([]);
    await expect(page.locator('.slide[data-place="away"]')).toHaveId('slide-12');
    await expect(page.locator('.course-code')).toHaveCount(0);
    const notes = await page
      .locator('.slide:visible:not(:has(.slide-section)) .slide-notes')
      .allTextContents();
    expect(notes.length).toBeGreaterThanOrEqual(38);
    expect(notes.filter((said) => said.length < 200)).toEqual([]);
  });
}

test('the course can be printed without solutions', async ({ page }) => {
  await showDocument(page, courseDocument('en'), {});
  await expect(page.locator('.check')).not.toHaveCount(0);
  await expect(page.locator(SOLUTION)).toHaveCount(0);
});

test("the PowerPoint file has the webinar's pictures, and its titles, presenter and notes as text", async ({
  page,
  baseURL,
}) => {
  test.slow();
  await page.setViewportSize({ width: 1280, height: 720 });
  const lang = 'en';
  const address = 'https://example.org/course/';
  const shownAddress = 'example.org/course/en';
  await openPrintView(page, PRINT_VIEWS.webinar, { site: new URL(baseURL ?? '').href, lang, address });
  const ids = await printedIds(page);
  const notes = await Promise.all(ids.map((id) => page.locator(`#${id} .slide-notes`).innerText()));
  const titles = await Promise.all(ids.map((id) => page.locator(`#${id}`).getAttribute('data-title')));
  const cues = await page.locator('.slide-cue').allTextContents();
  const scripts: string[] = [];
  page.on('request', (request) => scripts.push(request.url()));
  const site = new URL(baseURL ?? '').href;
  await page.goto(`${site}presenter/`);
  await page.locator('astro-island:not([ssr]) .prep').waitFor();
  await page.getByLabel('Ihr Name').fill(NAME);
  await page.getByLabel('Ihre Firma').fill(COMPANY);
  await page.getByLabel('Ihr Kontakt').fill(CONTACT);
  expect(scripts.filter((url) => url.includes('/powerpoint.'))).toEqual([]);
  const files = unzipSync(readFileSync(await savePowerPoint(page, { site, lang, address })));
  expect(scripts.filter((url) => url.includes('/powerpoint.'))).toHaveLength(1);
  /** Returns the text or an attribute of each of a part's elements with this name. */
  const read = (part: string, name: string, attribute = '') =>
    page.evaluate(
      ([xml = '', tag = '', key = '']) =>
        [...new DOMParser().parseFromString(xml, 'text/xml').getElementsByTagName(tag)].map(
          (element) => (key ? element.getAttribute(key) : element.textContent) ?? '',
        ),
      [strFromU8(files[part] ?? new Uint8Array()), name, attribute],
    );

  expect(await read('ppt/presentation.xml', 'p:sldId')).toHaveLength(ids.length);
  expect(await read('docProps/core.xml', 'dc:title')).toEqual([titles[0]]);
  expect(await read('docProps/core.xml', 'dc:language')).toEqual(['en-GB']);
  const descriptions: string[] = [];
  for (const [index, id] of ids.entries()) {
    const slide = `ppt/slides/slide${index + 1}.xml`;
    expect(await read(slide, 'p:ph', 'type'), id).toEqual(['title']);
    expect(await read(slide, 'parsererror'), id).toEqual([]);
    const texts = (await read(slide, 'a:p')).map(words);
    expect(texts[0], id).toBe(words(titles[index] ?? ''));
    if (index === 0) expect(texts).toEqual(expect.arrayContaining([NAME, 'Example Systems']));
    if (id === ids.at(-1)) expect(texts).toEqual(expect.arrayContaining([NAME, CONTACT, shownAddress]));
    descriptions.push(...(await read(slide, 'p:cNvPr', 'descr')));

    const targets = await read(`ppt/slides/_rels/slide${index + 1}.xml.rels`, 'Relationship', 'Target');
    const pictures = targets.filter((target) => target.startsWith('../media/'));
    expect(pictures, id).toHaveLength(1);
    const bytes = Buffer.from(files[pictures.join().replace('..', 'ppt')] ?? []);
    expect(await page.evaluate(inspectPicture, bytes.toString('base64')), id).toEqual({
      width: 1920,
      height: 1080,
      isDrawn: true,
    });

    // The last paragraph is the slide's number.
    const paragraphs = (await read(`ppt/notesSlides/notesSlide${index + 1}.xml`, 'a:p')).slice(0, -1);
    expect(paragraphs.map(words), id).toEqual(notes[index]?.trim().split(/\n+/).map(words));
    expect(paragraphs.filter((paragraph) => cues.includes(paragraph))).toEqual([]);
  }
  expect(descriptions.join()).toContain('pvecm qdevice setup');
});
