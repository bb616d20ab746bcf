/** Measures a page that is laid out for printing. */

/** The printable area of an A4 sheet, in CSS pixels. */
export const PAPER = { width: 672, height: 994 };

/** Runs in the page: lists the elements that overflow the paper's right edge or clip their own content. */
export function clippedElements(): string[] {
  return [...document.querySelectorAll('body *')].flatMap((piece) => {
    const { right, width } = piece.getBoundingClientRect();
    if (width === 0 || piece.closest('svg, .katex-mathml, .sr-only, thead, .slide-sheet')) return [];
    const isCut =
      piece.scrollWidth > piece.clientWidth + 1 && getComputedStyle(piece).overflowX !== 'visible';
    const isWide = right > document.documentElement.clientWidth + 1;
    return (isCut && piece.clientWidth > 1) || isWide ? [`${piece.tagName} ${piece.className}`] : [];
  });
}
