/** Opens a print view out of sight, with its slides at full size. */

const POLL_MS = 100;
const PATIENCE_MS = 180_000;
/** Larger than a slide, so that the page is laid out as on a desktop. */
const FRAME_STYLE = 'position:fixed;top:0;left:0;width:1400px;height:1000px;opacity:0;pointer-events:none';
const PAGE_STYLE = `
.deck > .slide { max-inline-size: none !important; }
.slide-frame { --scale: 1 !important; }
* { content-visibility: visible !important; transition: none !important; animation: none !important; }`;

/** Waits until the stills of the demos, the questions and the QR codes are in place. */
async function whenPrintable(page: Document): Promise<void> {
  const isReady = () =>
    page.querySelector('.print-bar .button:enabled') &&
    !page.querySelector('[data-place="page"] :is(.course-code:empty, .own-body [aria-busy="true"])');
  for (let waited = 0; !isReady(); waited += POLL_MS) {
    if (waited > PATIENCE_MS) throw new Error(page.querySelector('.print-bar [role]')?.textContent);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  await page.fonts.ready;
}

/** Returns what `read` makes of the page, or undefined if the server forbids frames or cannot be reached. */
export async function openInFrame<T>(
  url: string,
  read: (page: Document) => Promise<T>,
): Promise<T | undefined> {
  const frame = Object.assign(document.createElement('iframe'), { src: url, inert: true });
  frame.style.cssText = FRAME_STYLE;
  try {
    await new Promise((resolve) => {
      frame.onload = resolve;
      document.body.append(frame);
    });
    const page = frame.contentDocument;
    if (!page?.querySelector('.deck')) return undefined;
    page.head.append(Object.assign(page.createElement('style'), { textContent: PAGE_STYLE }));
    await whenPrintable(page);
    page.documentElement.dataset.print = 'notes';
    return await read(page);
  } finally {
    frame.remove();
  }
}
