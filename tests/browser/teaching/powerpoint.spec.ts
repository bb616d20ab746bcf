import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { savePowerPoint } from '#tools/handout/print-view.ts';
import { SHORT_DECK } from '../../unit/presenter/short-deck.ts';
import { documentAt } from '../support/built-site.ts';
import { saveDeck } from '../support/deck.ts';
import { test } from '../support/test.ts';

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

/** The title of each exported slide and the start of its notes. Each demo becomes two stills, and a question two slides. */
const SLIDES = [
  ['Our cluster', 'Notes on the title'],
  ['Welcome', 'Notes on the text'],
  [/nines/, 'My own notes'],
  ['Count the votes', 'Notes on the demo'],
  ['Pull the plug', /Pull the plug/],
  [/question/i, 'Notes on the question'],
  [/question/i, /^Answer/],
  ['Your turn', 'Notes on the exercise'],
  [/./, /./],
  [/./, /./],
  [/Rehearse/, /./],
] as const;

const NAME = 'Ada <b>Example</b> & "Co" $&';
const COMPANY = 'Example\vSystems';
const CONTACT = 'ada@example.org';
/** It fills two lines, and a still of a demo has room for one. */
const FOOTER = 'Example Systems, training and consulting. '.repeat(4).trim();
const SLIDE_HEIGHT = 6_858_000;

test("the PowerPoint file has a deck's pictures, and its titles, presenter and notes as text", async ({
  page,
  context,
  baseURL,
}) => {
  const options = {
    site: new URL(baseURL ?? '').href,
    lang: 'en',
    address: 'https://example.org/course/',
  } as const;
  const shownAddress = 'example.org/course/en';
  await saveDeck(context, SHORT_DECK);
  await page.addInitScript(
    (details) => {
      for (const [part, text] of Object.entries(details))
        localStorage.setItem(`quorate.presenter.${part}`, text);
      // Chooses the short deck on the presenter's page, where `savePowerPoint` would get the webinar.
      if (location.pathname.endsWith('/presenter/')) history.replaceState(null, '', '?deck=own');
      addEventListener('click', () => performance.mark('click'), { capture: true });
    },
    { name: NAME, company: COMPANY, contact: CONTACT, footer: FOOTER, accent: '#8a1c4a' },
  );
  const files = unzipSync(readFileSync(await savePowerPoint(page, options)));
  const { clickedMs, loadedMs } = await page.evaluate(() => ({
    clickedMs: performance.getEntriesByName('click')[0].startTime,
    loadedMs: performance
      .getEntriesByType('resource')
      .flatMap(({ name, startTime }) => (name.includes('/powerpoint.') ? startTime : [])),
  }));
  expect(
    loadedMs.map((ms) => ms >= clickedMs),
    'the exporter loads on the click',
  ).toEqual([true]);
  /** Returns the text or an attribute of each of a part's elements with this name. */
  const read = (part: string, name: string, attribute = '') =>
    page.evaluate(
      ([xml = '', tag = '', key = '']) =>
        [...new DOMParser().parseFromString(xml, 'text/xml').getElementsByTagName(tag)].map(
          (element) => (key ? element.getAttribute(key) : element.textContent) ?? '',
        ),
      [strFromU8(files[part] ?? new Uint8Array()), name, attribute],
    );

  expect(await read('ppt/presentation.xml', 'p:sldId')).toHaveLength(SLIDES.length);
  expect(await read('docProps/core.xml', 'dc:title')).toEqual(['Our cluster']);
  expect(await read('docProps/core.xml', 'dc:language')).toEqual(['en-GB']);
  expect(await read('ppt/theme/theme1.xml', 'a:srgbClr', 'val')).toContain('8A1C4A');
  const descriptions: string[] = [];
  let paragraphs: string[] = [];
  for (const [index, [title, notes]] of SLIDES.entries()) {
    const slide = `ppt/slides/slide${index + 1}.xml`;
    expect(await read(slide, 'p:ph', 'type'), slide).toEqual(['title']);
    expect(await read(slide, 'parsererror'), slide).toEqual([]);
    const texts = (await read(slide, 'a:p')).map(words);
    expect(texts[0], slide).toMatch(title);
    if (index === 0) expect(texts).toEqual(expect.arrayContaining([NAME, 'Example Systems']));
    if (index === SLIDES.length - 1)
      expect(texts).toEqual(expect.arrayContaining([NAME, CONTACT, shownAddress]));
    if (index > 0 && index < SLIDES.length - 1) expect(texts, slide).toContain(FOOTER);
    const [tops, heights] = [await read(slide, 'a:off', 'y'), await read(slide, 'a:ext', 'cy')];
    const bottoms = heights.filter(Boolean).map((height, at) => Number(tops[at]) + Number(height));
    expect(Math.max(...bottoms), slide).toBe(SLIDE_HEIGHT);
    descriptions.push(...(await read(slide, 'p:cNvPr', 'descr')));

    const targets = await read(`ppt/slides/_rels/slide${index + 1}.xml.rels`, 'Relationship', 'Target');
    const pictures = targets.filter((target) => target.startsWith('../media/'));
    expect(pictures, slide).toHaveLength(1);
    const bytes = Buffer.from(files[pictures.join().replace('..', 'ppt')] ?? []);
    expect(await page.evaluate(inspectPicture, bytes.toString('base64')), slide).toEqual({
      width: 1920,
      height: 1080,
      isDrawn: true,
    });

    // The last paragraph is the slide's number.
    paragraphs = (await read(`ppt/notesSlides/notesSlide${index + 1}.xml`, 'a:p')).slice(0, -1).map(words);
    expect(paragraphs[0], slide).toMatch(notes);
  }
  const spoken = documentAt('/en/presenter/webinar/').querySelectorAll(
    '#slide-takeaways .slide-notes > :not(.slide-cue)',
  );
  expect(paragraphs).toEqual(spoken.map(({ text }) => words(text)));
  expect(descriptions.join()).toContain('pvecm status');
});
