/** Opens a deck's print view, and reads its slides as pictures and text. */
import type { Locator, Page } from '@playwright/test';
import { type Lang, languageFolder } from '../../src/i18n/language.ts';

/** The print views of the handout, relative to a language's root. */
export const PRINT_VIEWS = {
  allSlides: 'presenter/modules/?view=print&deck=all',
  webinar: 'presenter/webinar/?view=print',
} as const;

export interface PrintViewOptions {
  /** The URL at which the built site is served, with a trailing slash. */
  readonly site: string;
  readonly lang: Lang;
  /** The course's public URL. Without it, the QR code and the links into the course are left out. */
  readonly address?: string | undefined;
}

export interface PrintedSlide {
  readonly title: string;
  readonly text: string;
  readonly notes: readonly string[];
  readonly picture: { readonly type: 'png' | 'jpeg'; readonly bytes: Buffer };
}

const PREPARE_TIMEOUT_MS = 120_000;
/** Higher than a slide, because the part of a slide that is scrolled out of view stays blank in its picture. */
const WINDOW = { width: 1280, height: 1000 };

/** Runs in the browser: removes what would lead a reader to the temporary server. */
function replaceLocalLinks({ site, address }: PrintViewOptions): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('.slide a[href]')) {
    if (!link.href.startsWith(site)) continue;
    if (address) link.href = address + link.href.slice(site.length);
    else link.removeAttribute('href');
  }
  if (!address) for (const code of document.querySelectorAll('.course-address')) code.remove();
}

/** Opens a print view with its notes, and waits for the demo's stills. */
export async function openPrintView(page: Page, view: string, options: PrintViewOptions): Promise<void> {
  const { site, lang, address } = options;
  if (address)
    await page.addInitScript((value) => localStorage.setItem('quorate.presenter.address', value), address);
  await page.goto(site + languageFolder(lang) + view);
  await page.locator('.print-bar .button:enabled').waitFor({ timeout: PREPARE_TIMEOUT_MS });
  const problem = await page.locator('.print-bar').getAttribute('data-failed');
  if (problem) throw new Error(problem);
  await page.locator('.print-bar input').check();
  await page.locator('[data-print="notes"]').waitFor();
  if (address) await page.locator('.course-code figure').first().waitFor();
  await page.evaluate(replaceLocalLinks, options);
  await page.evaluate(() => document.fonts.ready);
}

/** Runs in the browser: returns the printed slides' texts in the deck's order. */
function slideTexts() {
  const words = (text: string) => text.replace(/[ \t\r\n]+/g, ' ').trim();
  /** Unlike `innerText`, this includes the values of fields and the labels of drawings. */
  const textOf = (node: Node): string => {
    if (node instanceof Text) return node.data;
    if (!(node instanceof Element) || node.matches('.katex-html, .sr-only, noscript')) return '';
    const { display, visibility } = getComputedStyle(node);
    if (display === 'none' || visibility === 'hidden') return '';
    if (node instanceof HTMLSelectElement) return ` ${node.selectedOptions[0]?.text ?? ''} `;
    if (node instanceof HTMLInputElement) return node.type === 'text' ? ` ${node.value} ` : '';
    const text = [...node.childNodes].map(textOf).join('');
    return display === 'inline' && node instanceof HTMLElement && !node.matches('br') ? text : ` ${text} `;
  };
  return [...document.querySelectorAll<HTMLElement>('.slide[data-place="page"]')]
    .sort((a, b) => Number(a.style.order) - Number(b.style.order))
    .map((slide) => ({
      id: slide.id,
      title: slide.dataset.title ?? '',
      text: words([...slide.querySelectorAll('.slide-body')].map(textOf).join(' ')),
      notes: (slide.querySelector<HTMLElement>('.slide-notes')?.innerText ?? '')
        .split('\n')
        .map(words)
        .filter((paragraph) => paragraph !== ''),
    }));
}

/** PNG keeps text and lines sharp. A cover's gradient is several times smaller as a JPEG. */
async function pictureOf(frame: Locator): Promise<PrintedSlide['picture']> {
  if ((await frame.locator('.slide-cover').count()) === 0)
    return { type: 'png', bytes: await frame.screenshot() };
  return { type: 'jpeg', bytes: await frame.screenshot({ type: 'jpeg', quality: 95 }) };
}

/** Reads the slides of an open print view. The page's scale factor determines the pictures' resolution. */
export async function readSlides(page: Page): Promise<readonly PrintedSlide[]> {
  const texts = await page.evaluate(slideTexts);
  await page.locator('.print-bar input').uncheck();
  await page.locator('[data-print="slides"]').waitFor();
  await page.setViewportSize(WINDOW);
  await page.emulateMedia({ media: 'print', reducedMotion: 'reduce' });
  const slides: PrintedSlide[] = [];
  for (const { id, ...text } of texts)
    slides.push({ ...text, picture: await pictureOf(page.locator(`#${id} .slide-frame`)) });
  return slides;
}
