import { expect, type Locator, type Page } from '@playwright/test';

export interface TextSize {
  /** The rendered font size in screen pixels, after scaling. */
  readonly px: number;
  readonly isTerminal: boolean;
  /** Whether the text belongs to the simulated web interface. */
  readonly isWeb: boolean;
  readonly text: string;
  readonly where: string;
}

/** Runs in the page: measures every visible text node below `root`. */
export function measureTexts(root: Element): TextSize[] {
  const isHidden = (element: Element) =>
    element.closest('.katex-mathml, .sr-only') !== null ||
    !element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) ||
    element.getBoundingClientRect().width < 2;
  const scaleOf = (element: Element): number => {
    if (!(element instanceof SVGGraphicsElement)) {
      const own = Number.parseFloat(getComputedStyle(element).scale) || 1;
      return own * (element.parentElement ? scaleOf(element.parentElement) : 1);
    }
    const drawn = element.getBoundingClientRect();
    const own = element.getBBox();
    return Math.hypot(drawn.width, drawn.height) / Math.hypot(own.width, own.height);
  };
  const found: TextSize[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    // KaTeX uses zero-width spaces for its layout.
    const text = walker.currentNode.textContent?.replaceAll('\u200b', '').trim() ?? '';
    const element = walker.currentNode.parentElement;
    if (!element || text === '' || isHidden(element)) continue;
    const px = Number.parseFloat(getComputedStyle(element).fontSize) * scaleOf(element);
    found.push({
      px,
      isTerminal: element.closest('.xterm') !== null,
      isWeb: element.closest('.pve') !== null,
      text: text.slice(0, 40),
      where: `${element.tagName} ${element.className}`,
    });
  }
  return found;
}

/** Returns every visible text in an element with its font size, smallest first. */
export async function textSizesIn(element: Locator): Promise<readonly TextSize[]> {
  return (await element.evaluate(measureTexts)).sort((one, other) => one.px - other.px);
}

/**
 * Minimum font sizes on a slide 1280 px wide. Those of the terminal and the web interface are smaller, so that the
 * widest Proxmox VE table fits.
 */
const SMALLEST = { text: 20, web: 18, terminal: 17.5 };

export const sheet = (page: Page) => page.locator('.slide[data-place="current"] .slide-sheet');

/** Returns the text on the slide that is too small to read from the last row. */
export async function tooSmall(page: Page, scale: number) {
  const letters = await textSizesIn(sheet(page));
  expect(letters).not.toEqual([]);
  return letters.filter(
    ({ px, isTerminal, isWeb }) =>
      px < SMALLEST[isTerminal ? 'terminal' : isWeb ? 'web' : 'text'] * scale - 0.1,
  );
}
