/** Writes slides as a PowerPoint file, with one picture per slide and the notes as text. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import PptxGenJS from 'pptxgenjs';
import type { Lang } from '../../src/i18n/language.ts';
import type { PrintedSlide } from './print-view.ts';

const LOCALES: Readonly<Record<Lang, string>> = { de: 'de-DE', en: 'en-GB' };
const MASTER = 'Picture';
/** The size of `LAYOUT_WIDE` in inches. */
const WHOLE_SLIDE = { x: 0, y: 0, w: 40 / 3, h: 7.5 };

/** The first paragraph of a notes page, with its text. */
const NOTES = /<a:p><a:r><a:rPr[^>]*><a:t>([^<]*)<\/a:t>.*?<\/a:p>/;
/** LibreOffice ignores the notes' master, and would use 20 pt and a hanging indent. */
const PARAGRAPH_STYLE = '<a:pPr marL="0" indent="0"><a:spcAft><a:spcPts val="400"/></a:spcAft></a:pPr>';
const TEXT_STYLE = '<a:rPr lang="en-US" sz="1000"/>';

function notesParagraphs(_paragraph: string, text: string): string {
  return text
    .split(/\r?\n/)
    .map((line) => `<a:p>${PARAGRAPH_STYLE}<a:r>${TEXT_STYLE}<a:t>${line}</a:t></a:r></a:p>`)
    .join('');
}

/** The library sets no document language, marks text as American English and puts all notes in one paragraph. */
function corrected(name: string, xml: string, locale: string): string {
  if (name === 'docProps/core.xml')
    return xml.replace('</dc:title>', `</dc:title><dc:language>${locale}</dc:language>`);
  const paragraphs = name.startsWith('ppt/notesSlides/') ? xml.replace(NOTES, notesParagraphs) : xml;
  return paragraphs.replaceAll('lang="en-US"', `lang="${locale}"`);
}

export async function powerPointOf(slides: readonly PrintedSlide[], lang: Lang): Promise<Uint8Array> {
  const deck = new PptxGenJS();
  deck.layout = 'LAYOUT_WIDE';
  Object.assign(deck, { title: slides[0]?.title ?? '', subject: '', author: 'Quorate', company: '' });
  const titleBox = { name: 'title', type: 'title', x: 0.6, y: 0.3, w: 12, h: 1, fontSize: 28 } as const;
  deck.defineSlideMaster({ title: MASTER, objects: [{ placeholder: { options: titleBox, text: '' } }] });
  for (const { title, text, notes, picture } of slides) {
    const slide = deck.addSlide({ masterName: MASTER });
    // The picture covers the title, which is there for the outline, the navigation and screen readers.
    slide.addText(title, { placeholder: titleBox.name });
    const data = `image/${picture.type};base64,${picture.bytes.toString('base64')}`;
    slide.addImage({ ...WHOLE_SLIDE, data, altText: `${title}. ${text}` });
    slide.addNotes(notes.join('\n'));
  }
  const written = await deck.write({ outputType: 'uint8array' });
  if (!(written instanceof Uint8Array)) throw new Error('pptxgenjs did not return a file.');
  const parts = Object.entries(unzipSync(written, { filter: ({ name }) => !name.endsWith('/') }));
  return zipSync(
    Object.fromEntries(
      parts.map(([name, bytes]) => [
        name,
        name.endsWith('.xml') ? strToU8(corrected(name, strFromU8(bytes), LOCALES[lang])) : bytes,
      ]),
    ),
  );
}
