import { getContrast } from 'color2k';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it, vi } from 'vitest';
import { replaceLocalLinks } from '#presenter/powerpoint/local-links.ts';
import { writePowerPoint } from '#presenter/powerpoint/write-file.ts';

/** The format measures lengths in units of which an inch, or 96 pixels, has 914,400. */
const UNITS_PER_PIXEL = 9525;
const SLIDE = 'slides/slide1.xml';
const RUN = { text: 'Text', color: '112233', size: 32, isBold: false, isItalic: false, isOnNewLine: false };
const BOX = { x: 96, y: 48, width: 480, height: 192, lineHeight: 40, align: 'center', runs: [RUN] };
const BLANK = {
  title: 'Quorum',
  description: '',
  notes: [],
  boxes: [],
  picture: 'data:image/png;base64,AAAA',
};

async function partsOf(slides, deck = {}) {
  vi.useRealTimers();
  const file = await writePowerPoint(
    slides.map((slide) => ({ ...BLANK, ...slide })),
    { lang: 'en', author: '', height: 720, accent: '#1a58b8', ...deck },
  );
  return unzipSync(new Uint8Array(await file.arrayBuffer()));
}

/** Returns a function that lists the elements with a name in one part of the file. */
async function write(slides, deck = {}) {
  const parts = await partsOf(slides, deck);
  return (part, name) => {
    const xml = new DOMParser().parseFromString(strFromU8(parts[`ppt/${part}`] ?? parts[part]), 'text/xml');
    expect(xml.querySelector('parsererror')).toBeNull();
    return [...xml.getElementsByTagName(name)];
  };
}

const valuesOf = (elements, attribute) => elements.map((element) => element.getAttribute(attribute));
const textsOf = (elements) => elements.map(({ textContent }) => textContent);
const pixelsOf = (element) => [...element.attributes].map(({ value }) => value / UNITS_PER_PIXEL);
const placeOf = (transform) => [...transform.children].flatMap(pixelsOf);

it.each([720, 960])('fills a slide of 1280 × %i px with its picture', async (height) => {
  const find = await write([{ description: 'Two nodes' }, {}], { height });
  expect(pixelsOf(find('presentation.xml', 'p:sldSz')[0])).toEqual([1280, height]);
  expect(placeOf(find(SLIDE, 'a:xfrm').at(-1))).toEqual([0, 0, 1280, height]);
  expect(valuesOf(find(SLIDE, 'p:cNvPr'), 'descr')).toContain('Two nodes');
  expect(valuesOf(find('slides/slide2.xml', 'p:cNvPr'), 'descr')).toContain('Quorum');
});

it('declares only the parts that it has, and every relationship leads to one', async () => {
  const runs = [{ ...RUN, link: 'https://example.org/' }];
  const parts = await partsOf(
    [48, 96, 48].map((y) => ({
      boxes: [
        { ...BOX, y, isTitle: true },
        { ...BOX, runs },
      ],
    })),
  );
  const elements = (part, name) => [
    ...new DOMParser().parseFromString(strFromU8(parts[part]), 'text/xml').getElementsByTagName(name),
  ];
  const declared = valuesOf(elements('[Content_Types].xml', 'Override'), 'PartName');
  const related = Object.keys(parts)
    .filter((part) => part.endsWith('.rels'))
    .flatMap((part) =>
      elements(part, 'Relationship')
        .filter((one) => one.getAttribute('TargetMode') !== 'External')
        .map((one) => new URL(one.getAttribute('Target'), new URL('..', `file:///${part}`)).pathname),
    );
  for (const paths of [declared, related]) {
    expect(paths).toEqual(
      expect.arrayContaining(['/ppt/slideMasters/slideMaster1.xml', '/ppt/slides/slide3.xml']),
    );
    expect(paths.filter((path) => !(path.slice(1) in parts))).toEqual([]);
  }
});

it('puts text where the page has it, and converts its size from pixels to points', async () => {
  const find = await write([{ boxes: [BOX] }]);
  expect(placeOf(find(SLIDE, 'a:xfrm').at(-1))).toEqual([96, 48, 480, 192]);
  expect(valuesOf(find(SLIDE, 'a:rPr'), 'sz')).toEqual(['2400']);
  expect(valuesOf(find(SLIDE, 'a:spcPts'), 'val')).toEqual(['3000']);
  expect(valuesOf(find(SLIDE, 'a:pPr'), 'algn')).toEqual(['ctr']);
  expect(['anchor', 'lIns'].flatMap((name) => valuesOf(find(SLIDE, 'a:bodyPr'), name))).toEqual(['t', '0']);
});

it('keeps the styles, links and line breaks within one paragraph', async () => {
  const link = 'https://example.org/course/';
  const runs = [{ isBold: true }, { isItalic: true }, { link, isOnNewLine: true }];
  const find = await write([{ boxes: [{ ...BOX, runs: runs.map((run) => ({ ...RUN, ...run })) }] }]);
  expect(valuesOf(find(SLIDE, 'a:rPr'), 'b')).toEqual(['1', null, null]);
  expect(valuesOf(find(SLIDE, 'a:rPr'), 'i')).toEqual([null, '1', null]);
  expect(valuesOf(find(SLIDE, 'a:srgbClr'), 'val')).toContain(RUN.color);
  for (const name of ['a:p', 'a:pPr', 'a:br']) expect(find(SLIDE, name), name).toHaveLength(1);
  expect(valuesOf(find('slides/_rels/slide1.xml.rels', 'Relationship'), 'Target')).toContain(link);
});

it('gives the theme the deck’s colour, and its links a shade that can be read', async () => {
  const find = await write([{}], { accent: '#ffcc00' });
  const colorOf = (name) => find('theme/theme1.xml', name)[0].firstElementChild.getAttribute('val');
  expect(colorOf('a:accent1')).toBe('FFCC00');
  expect(getContrast(`#${colorOf('a:hlink')}`, 'white')).toBeGreaterThan(4.5);
});

it('has one layout for each place of a title', async () => {
  const tops = [48, 96, 48];
  const find = await write(tops.map((y) => ({ boxes: [{ ...BOX, y, isTitle: true }] })));
  const layouts = [1, 2, 3].map((number) =>
    valuesOf(find(`slides/_rels/slide${number}.xml.rels`, 'Relationship'), 'Target')
      .find((target) => target.includes('slideLayout'))
      .replace('../', ''),
  );
  expect(new Set(layouts).size).toBe(2);
  expect(layouts.map((layout) => placeOf(find(layout, 'a:xfrm').at(-1))[1])).toEqual(tops);
  expect(valuesOf(find(SLIDE, 'p:ph'), 'type')).toEqual(['title']);
});

it('keeps markup as text, replaces control characters, and gives each note a paragraph', async () => {
  const markup = '<b>A</b> & "B" $&';
  const boxes = [{ ...BOX, runs: [{ ...RUN, text: `${markup}\vC` }] }];
  const find = await write([{ boxes, notes: ['First', markup] }]);
  expect(textsOf(find(SLIDE, 'a:t'))).toEqual([`${markup} C`]);
  // The last paragraph is the slide's number.
  expect(textsOf(find('notesSlides/notesSlide1.xml', 'a:p'))).toEqual(['First', markup, '1']);
});

it.each([
  ['de', 'Presenter', ['Quorum', 'Presenter', 'de-DE']],
  ['en', '', ['Quorum', 'Quorate', 'en-GB']],
])('names title, author and language in %s', async (lang, author, expected) => {
  const find = await write([{ boxes: [BOX] }, { title: 'Fencing' }], { lang, author });
  const properties = ['dc:title', 'dc:creator', 'dc:language'];
  expect(properties.flatMap((name) => textsOf(find('docProps/core.xml', name)))).toEqual(expected);
  expect(valuesOf(find(SLIDE, 'a:rPr'), 'lang')).toEqual(expected.slice(-1));
});

it.each([
  ['https://example.org/course/', 'https://example.org/course/en/labs/', 1],
  [undefined, null, 0],
])('with the public address %s, a link into the course leads to %s', (address, href, codes) => {
  document.body.innerHTML = `<div class="slide">
    <a href="/en/labs/"></a><a href="https://example.com/"></a><p class="course-code"></p></div>`;
  replaceLocalLinks({ site: location.href, address });
  expect(valuesOf([...document.querySelectorAll('a')], 'href')).toEqual([href, 'https://example.com/']);
  expect(document.querySelectorAll('.course-code')).toHaveLength(codes);
});
