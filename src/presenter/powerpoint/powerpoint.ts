/**
 * Turns a deck's print view into a PowerPoint file. Each slide becomes a picture with its text laid over it.
 * `site-files.ts` keeps the chunk with this name out of the offline copy and SCORM packages.
 */
import { snapdom } from '@zumer/snapdom';
import type { Lang } from '#i18n/language.ts';
import { COURSE_ACCENT } from '../details/accent.ts';
import { fitDetails } from '../details/show-details.ts';
import { type Addresses, replaceLocalLinks } from './local-links.ts';
import { openInFrame } from './print-frame.ts';
import { liftText, textOf } from './slide-text.ts';
import { type ExportedSlide, writePowerPoint } from './write-file.ts';

/** Makes a slide's picture 1920 pixels wide. */
const PICTURE_SCALE = 1.5;

interface Options extends Addresses {
  readonly lang: Lang;
  readonly author: string;
  /** Reports the share of the slides that is done, from 0 to 1. */
  readonly onProgress: (progress: number) => void;
}

/** PNG keeps text and lines sharp. A cover's gradient is several times smaller as a JPEG. */
async function pictureOf(sheet: HTMLElement): Promise<string> {
  const canvas = await snapdom.toCanvas(sheet, {
    scale: PICTURE_SCALE,
    dpr: 1,
    embedFonts: true,
    reconcile: true,
  });
  return canvas.toDataURL(sheet.matches('.slide-cover') ? 'image/jpeg' : 'image/png');
}

async function readSlide(slide: HTMLElement, sheet: HTMLElement): Promise<ExportedSlide> {
  const notes = slide.querySelector<HTMLElement>('.slide-notes')?.innerText ?? '';
  fitDetails(sheet);
  const boxes = liftText(sheet);
  return {
    title: slide.dataset.title ?? '',
    description: textOf(sheet),
    notes: notes.split('\n').flatMap((line) => line.trim() || []),
    boxes,
    picture: await pictureOf(sheet),
  };
}

/** Returns the file, or undefined if the print view cannot be opened in a frame. */
export async function powerPointOf(printView: string, options: Options): Promise<Blob | undefined> {
  const { lang, author, site, address, onProgress } = options;
  return openInFrame(printView, async (page) => {
    replaceLocalLinks({ site, address }, page);
    const printed = [...page.querySelectorAll<HTMLElement>('.slide[data-place="page"]')];
    printed.sort((a, b) => Number(a.style.order) - Number(b.style.order));
    const slides: ExportedSlide[] = [];
    let height = 0;
    for (const slide of printed) {
      const sheet = slide.querySelector<HTMLElement>('.slide-sheet');
      if (!sheet) continue;
      height = sheet.offsetHeight;
      slides.push(await readSlide(slide, sheet));
      onProgress(slides.length / printed.length);
    }
    const accent = page.documentElement.dataset.accent ?? COURSE_ACCENT;
    return writePowerPoint(slides, { lang, author, height, accent });
  });
}
