/**
 * Reads a slide's text with its place and style. The slide belongs to another window, so `instanceof` does not work
 * on its nodes.
 */

export const FONT = 'Arial';

export interface TextRun {
  readonly text: string;
  /** Red, green and blue as six hexadecimal digits. */
  readonly color: string;
  readonly size: number;
  readonly isBold: boolean;
  readonly isItalic: boolean;
  readonly link: string | undefined;
  readonly isOnNewLine: boolean;
}

/** A paragraph. Lengths are in the slide's pixels. */
export interface TextBox {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly lineHeight: number;
  readonly align: 'left' | 'center' | 'right';
  readonly isTitle: boolean;
  readonly runs: readonly TextRun[];
}

/** Text that is part of a drawing, a widget or a terminal, and stays in the picture. */
const DRAWN =
  'svg, pre, .katex, .widget, .pic, .picture-stage, .picture-letter, .sr-only, noscript, style, script';
/** A paragraph with one of these stays in the picture too, because its words must stay around them. */
const DRAWN_INLINE = 'svg, img, code, kbd, .katex, .badge, .picture-letter';
/** The element that hides lifted text. No style sheet selects it. */
const COVER = 'data';
/** Office programs set text a little wider than a browser, and would wrap a line that fills its box. */
const SPARE_SHARE = 0.025;

const words = (text: string) => text.replace(/[ \t\r\n]+/g, ' ').replaceAll('\u00ad', '');
const isInline = (element: Element) => /^(inline|contents)$/.test(getComputedStyle(element).display);

function blockOf(element: Element): Element {
  return element.parentElement && isInline(element) ? blockOf(element.parentElement) : element;
}

function linesOf(node: Node): readonly DOMRect[] {
  const range = new Range();
  range.selectNodeContents(node);
  return [...range.getClientRects()].filter(({ width }) => width > 0);
}

function isShown(element: Element): boolean {
  const block = blockOf(element);
  return block.getBoundingClientRect().width > 1 && block.checkVisibility({ visibilityProperty: true });
}

/** The visible text nodes and line breaks below `root`, grouped into paragraphs. */
function paragraphsIn(root: Element) {
  const paragraphs: { readonly block: Element; readonly nodes: Node[] }[] = [];
  const walker = root.ownerDocument.createTreeWalker(root, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const parent = node.parentElement;
    const isText = node.nodeType === Node.TEXT_NODE && linesOf(node).length > 0;
    if (!parent || !(isText || node.nodeName === 'BR') || !isShown(parent)) continue;
    const block = blockOf(parent);
    const last = paragraphs.at(-1);
    if (last?.block === block) last.nodes.push(node);
    else if (node.textContent?.trim()) paragraphs.push({ block, nodes: [node] });
  }
  return paragraphs;
}

/** The text that a slide's picture shows, for screen readers. */
export function textOf(sheet: Element): string {
  const shown = paragraphsIn(sheet).filter(
    ({ block, nodes }) => !block.closest('.katex-html') && nodes[0]?.parentElement?.localName !== COVER,
  );
  return words(shown.map(({ nodes }) => nodes.map((node) => node.textContent).join('')).join(' ')).trim();
}

const canvas = document.createElement('canvas').getContext('2d', { willReadFrequently: true });

/** Painting a pixel converts any CSS colour. */
function hexOf(color: string): string {
  if (!canvas) return '000000';
  canvas.fillStyle = color;
  canvas.fillRect(0, 0, 1, 1);
  const [...channels] = canvas.getImageData(0, 0, 1, 1).data.subarray(0, 3);
  return channels.map((value) => value.toString(16).padStart(2, '0')).join('');
}

/** The font size in pixels, reduced where the file's font runs wider than the page's, so that no line is added. */
function sizeOf(style: CSSStyleDeclaration, text: string, zoom: number): number {
  const widthIn = (family: string) => {
    if (canvas) canvas.font = `${style.fontWeight} 100px ${family}`;
    return canvas?.measureText(text).width || 1;
  };
  return Number.parseFloat(style.fontSize) * zoom * Math.min(1, widthIn(style.fontFamily) / widthIn(FONT));
}

function runsOf(block: Element, nodes: readonly Node[], zoom: number): readonly TextRun[] {
  return nodes.flatMap((node, index) => {
    if (node.nodeName === 'BR' || !node.parentElement) return [];
    const style = getComputedStyle(node.parentElement);
    const isOnNewLine = nodes[index - 1]?.nodeName === 'BR';
    const text = words(node.textContent ?? '');
    return {
      text: index === 0 || isOnNewLine ? text.trimStart() : text,
      color: hexOf(style.color),
      size: sizeOf(style, block.textContent, zoom),
      isBold: Number(style.fontWeight) >= 600,
      isItalic: style.fontStyle === 'italic',
      link: node.parentElement.closest<HTMLAnchorElement>('a[href]')?.href,
      isOnNewLine,
    };
  });
}

function boxOf(block: Element, nodes: readonly Node[], sheet: DOMRect): TextBox {
  const style = getComputedStyle(block);
  const frame = block.getBoundingClientRect();
  const lines = nodes.flatMap(linesOf);
  // Some slides enlarge their body with a transform.
  const zoom = frame.width / (block as HTMLElement).offsetWidth;
  const pixels = (length: string) => Number.parseFloat(length) * zoom;
  const align = /center/.test(style.textAlign)
    ? 'center'
    : /end|right/.test(style.textAlign)
      ? 'right'
      : 'left';
  const spare = frame.width * SPARE_SHARE;
  // Left-aligned text may start after a number or an icon.
  const textLeft = Math.min(...lines.map(({ left }) => left));
  const left = align === 'left' ? textLeft : frame.left + pixels(style.paddingLeft) - spare;
  const right = frame.right - pixels(style.paddingRight) + (align === 'right' ? 0 : spare);
  const letterHeight = lines[0]?.height ?? 0;
  const lineHeight = pixels(style.lineHeight) || letterHeight;
  const leading = (lineHeight - letterHeight) / 2;
  const top = Math.min(...lines.map((line) => line.top)) - leading;
  return {
    x: left - sheet.left,
    y: top - sheet.top,
    width: right - left,
    height: Math.max(...lines.map(({ bottom }) => bottom)) + leading - top,
    lineHeight,
    align,
    isTitle: block.closest('.slide-sheet > h2') !== null,
    runs: runsOf(block, nodes, zoom),
  };
}

/** Hides the paragraphs that can be edited in the file, and returns them. The layout stays as it is. */
export function liftText(sheet: Element): readonly TextBox[] {
  const lifted = paragraphsIn(sheet).filter(
    ({ block }) =>
      !block.closest(DRAWN) &&
      // In the picture, the credit cannot be edited.
      !block.matches('.slide-credit') &&
      !/mono/i.test(getComputedStyle(block).fontFamily) &&
      ![...block.querySelectorAll(DRAWN_INLINE)].some(
        ({ parentElement }) => parentElement && blockOf(parentElement) === block,
      ),
  );
  const boxes = lifted.map(({ block, nodes }) => boxOf(block, nodes, sheet.getBoundingClientRect()));
  for (const { nodes } of lifted)
    for (const node of nodes) {
      const cover = sheet.ownerDocument.createElement(COVER);
      cover.style.color = 'transparent';
      node.parentElement?.closest('a')?.style.setProperty('text-decoration', 'none');
      node.parentNode?.insertBefore(cover, node).append(node);
    }
  return boxes.filter(({ runs }) => runs.some(({ text }) => text.trim() !== ''));
}
