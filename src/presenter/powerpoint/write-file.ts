/** Writes slides as a PowerPoint file: a picture, the text on top of it, and the notes. */
import JSZip from 'jszip';
import PptxGenJS from 'pptxgenjs';
import type { Lang } from '#i18n/language.ts';
import { shadesOf } from '../details/accent.ts';
import { FONT, type TextBox, type TextRun } from './slide-text.ts';

export interface ExportedSlide {
  readonly title: string;
  /** The text in the picture. */
  readonly description: string;
  readonly notes: readonly string[];
  readonly boxes: readonly TextBox[];
  /** A data URL. */
  readonly picture: string;
}

interface Deck {
  readonly lang: Lang;
  readonly author: string;
  /** The slides' height in pixels. */
  readonly height: number;
  /** The slides' accent colour, as `#rrggbb`. */
  readonly accent: string;
}

const LOCALES: Readonly<Record<Lang, string>> = { de: 'de-DE', en: 'en-GB' };
const WIDTH = 1280;
const TITLE = 'title';
const CONTENT_TYPES = '[Content_Types].xml';
const DECLARED_PART = /<Override PartName="\/([^"]+)"[^>]*\/>/g;
/** A colour of the theme, such as `<a:accent1><a:srgbClr val="4472C4"/></a:accent1>`. */
const THEME_COLOR = /<a:(accent1|hlink|folHlink)>.*?<\/a:\1>/g;
const inches = (pixels: number) => pixels / 96;
const points = (pixels: number) => Math.round(pixels * 7.5) / 10;

/** The first paragraph of a notes page, with its text. */
const NOTES = /<a:p><a:r><a:rPr[^>]*><a:t>([^<]*)<\/a:t>.*?<\/a:p>/;
/** LibreOffice ignores the notes' master, and would use 20 pt and a hanging indent. */
const PARAGRAPH_STYLE = '<a:pPr marL="0" indent="0"><a:spcAft><a:spcPts val="400"/></a:spcAft></a:pPr>';
const TEXT_STYLE = '<a:rPr lang="en-US" sz="1000"/>';
/** Pasted text can hold control characters, which make XML unreadable. */
const NOT_IN_XML = /(?![\t\r\n])\p{Cc}|[\uFFFE\uFFFF]/gu;

function notesParagraphs(_paragraph: string, text: string): string {
  return text
    .split(/\r?\n/)
    .map((line) => `<a:p>${PARAGRAPH_STYLE}<a:r>${TEXT_STYLE}<a:t>${line}</a:t></a:r></a:p>`)
    .join('');
}

/**
 * The library sets no document language, marks text as American English, puts all notes in one paragraph and repeats
 * a paragraph's properties before each run, which the format does not allow.
 */
function corrected(name: string, xml: string, locale: string): string {
  const paragraphs = name.startsWith('ppt/notesSlides/') ? xml.replace(NOTES, notesParagraphs) : xml;
  return paragraphs
    .replace(/(?<=<\/a:r>|<a:br\/>)<a:pPr.*?<\/a:pPr>/g, '')
    .replace('</dc:title>', `</dc:title><dc:language>${locale}</dc:language>`)
    .replaceAll('lang="en-US"', `lang="${locale}"`)
    .replace(NOT_IN_XML, ' ');
}

/** Gives the theme the deck's colour, so that shapes, charts and links that are added later have it too. */
function withAccent(xml: string, accent: string): string {
  const { light } = shadesOf(accent);
  return xml.replace(THEME_COLOR, (_entry, name: string) => {
    const color = name === 'accent1' ? accent : light;
    return `<a:${name}><a:srgbClr val="${color.slice(1).toUpperCase()}"/></a:${name}>`;
  });
}

function frameOf({ x, y, width, height, lineHeight, align }: TextBox) {
  const place = { x: inches(x), y: inches(y), w: inches(width), h: inches(height) };
  return { ...place, align, valign: 'top', margin: 0, lineSpacing: points(lineHeight) } as const;
}

function runOf({ text, color, size, isBold, isItalic, link, isOnNewLine }: TextRun): PptxGenJS.TextProps {
  const font = { color, fontSize: points(size), bold: isBold, italic: isItalic };
  return {
    text,
    options: { ...font, softBreakBefore: isOnNewLine, ...(link && { hyperlink: { url: link } }) },
  };
}

/** A title takes its place from the slide's layout, so each place of a title needs a layout. */
function layoutFinder(file: PptxGenJS): (title: TextBox | undefined) => string {
  const names = new Map<string, string>();
  return (title) => {
    const frame = title && frameOf(title);
    const key = JSON.stringify(frame ?? {});
    const name = names.get(key) ?? `Quorate ${names.size + 1}`;
    const placeholder = { options: { ...frame, name: TITLE, type: 'title' }, text: '' } as const;
    if (!names.has(key)) file.defineSlideMaster({ title: name, objects: frame ? [{ placeholder }] : [] });
    names.set(key, name);
    return name;
  };
}

export async function writePowerPoint(slides: readonly ExportedSlide[], deck: Deck): Promise<Blob> {
  const file = new PptxGenJS();
  const size = { width: inches(WIDTH), height: inches(deck.height) };
  file.defineLayout({ name: 'Quorate', ...size });
  const properties = {
    title: slides[0]?.title ?? '',
    subject: '',
    author: deck.author || 'Quorate',
    company: '',
  };
  Object.assign(file, properties, { layout: 'Quorate', theme: { headFontFace: FONT, bodyFontFace: FONT } });
  const layoutFor = layoutFinder(file);
  for (const { title, description, notes, boxes, picture } of slides) {
    const slide = file.addSlide({ masterName: layoutFor(boxes.find(({ isTitle }) => isTitle)) });
    slide.addImage({
      x: 0,
      y: 0,
      w: size.width,
      h: size.height,
      data: picture,
      altText: description || title,
    });
    for (const box of boxes)
      slide.addText(box.runs.map(runOf), { ...frameOf(box), ...(box.isTitle && { placeholder: TITLE }) });
    slide.addNotes(notes.join('\n'));
  }
  const archive = await JSZip.loadAsync(await file.write({ outputType: 'uint8array' }));
  for (const part of archive.file(/\.xml$/))
    archive.file(part.name, corrected(part.name, await part.async('string'), LOCALES[deck.lang]));
  for (const part of archive.file(/^ppt\/theme\/.*\.xml$/))
    archive.file(part.name, withAccent(await part.async('string'), deck.accent));
  // The library declares a master for each slide, but writes only the first.
  const types = (await archive.file(CONTENT_TYPES)?.async('string')) ?? '';
  archive.file(
    CONTENT_TYPES,
    types.replace(DECLARED_PART, (entry, name: string) => (archive.file(name) ? entry : '')),
  );
  return archive.generateAsync({ type: 'blob', compression: 'DEFLATE' });
}
