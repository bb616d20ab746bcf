/** Measures a slide as it is drawn. */

export interface SlideLayout {
  readonly problems: readonly string[];
  /** Width of the sheet in pixels of the window. */
  readonly width: number;
  /** The bounds of the slide's text as fractions of the sheet: left, top, right and bottom. */
  readonly extent: readonly number[];
}

/**
 * Measures the `current` or `next` slide, or the one with this id, and lists cropped or overlapping content. It runs in
 * the page, so it must be self-contained.
 */
export function slideLayout(place: string): SlideLayout {
  const sheet = document.querySelector(`.slide:is([data-place=${place}], #${place}) .slide-sheet`);
  if (!sheet?.parentElement) throw new Error(`There is no ${place} slide.`);
  const bounds = sheet.getBoundingClientRect();
  const slack = bounds.width / 640;
  const problems: string[] = [];

  const intersection = (a: DOMRect, b: DOMRect) => {
    const [left, top] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
    const [right, bottom] = [Math.min(a.right, b.right), Math.min(a.bottom, b.bottom)];
    return new DOMRect(left, top, Math.max(0, right - left), Math.max(0, bottom - top));
  };
  const isInside = (inner: DOMRect, outer: DOMRect) => {
    const { width, height } = intersection(inner, outer);
    return inner.width - width <= slack && inner.height - height <= slack;
  };
  const overlaps = (a: DOMRect, b: DOMRect) =>
    intersection(a, b).width > slack && intersection(a, b).height > slack;

  if (!isInside(bounds, new DOMRect(0, 0, innerWidth, innerHeight)))
    problems.push('The sheet leaves the window.');
  if (!isInside(bounds, sheet.parentElement.getBoundingClientRect())) problems.push('The sheet is cropped.');

  /** Clips a rectangle to the part that its ancestors below the sheet leave visible. */
  const clipped = (rect: DOMRect, element: Element | null): DOMRect => {
    if (!element || element === sheet) return rect;
    const { overflow, clipPath, visibility, opacity } = getComputedStyle(element);
    if (clipPath === 'inset(50%)' || visibility === 'hidden' || opacity === '0') return new DOMRect();
    const visible = overflow === 'visible' ? rect : intersection(rect, element.getBoundingClientRect());
    return clipped(visible, element.parentElement);
  };
  const lines: { text: string; node: Node; rect: DOMRect }[] = [];
  const walker = document.createTreeWalker(sheet, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const text = node.textContent?.replaceAll('\u200b', '').trim().slice(0, 30);
    if (!text || !node.parentElement?.checkVisibility()) continue;
    // KaTeX sets an umlaut as a letter with an accent on top.
    if (node.parentElement.closest('.katex .accent-body')) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    for (const { left, top, width, height } of range.getClientRects()) {
      // Use only the middle half of each line's height, where the letters are, because neighbouring line boxes may
      // touch.
      const rect = clipped(new DOMRect(left, top + height / 4, width, height / 2), node.parentElement);
      if (rect.width > slack && rect.height > slack) lines.push({ text, node, rect });
    }
  }

  const boxes = [...sheet.querySelectorAll('.widget, .figure svg, .wb')];
  for (const box of boxes) {
    if (!isInside(box.getBoundingClientRect(), bounds)) problems.push(`${box.classList} leaves the sheet.`);
  }
  for (const part of sheet.querySelectorAll('.stage-parts, .stage-caption')) {
    const room = part.closest('.stage-picture, .slide-stages')?.getBoundingClientRect();
    const body = part.closest('.slide-body')?.getBoundingClientRect();
    if (!room || !body || !isInside(part.getBoundingClientRect(), intersection(room, body)))
      problems.push(`${part.classList} leaves its place: "${part.textContent?.slice(0, 30)}".`);
  }
  for (const [at, { text, node, rect }] of lines.entries()) {
    if (!isInside(rect, bounds)) problems.push(`"${text}" leaves the sheet.`);
    for (const other of lines.slice(at + 1)) {
      if (overlaps(rect, other.rect)) problems.push(`"${text}" overlaps "${other.text}".`);
    }
    for (const box of sheet.querySelectorAll('.widget')) {
      if (!box.contains(node) && overlaps(rect, box.getBoundingClientRect()))
        problems.push(`A widget covers "${text}".`);
    }
  }

  const body = lines.filter(({ node }) => node.parentElement?.closest('.slide-body')).map(({ rect }) => rect);
  if (body.length === 0) problems.push('The slide shows no text.');
  const extent = [
    (Math.min(...body.map(({ left }) => left)) - bounds.left) / bounds.width,
    (Math.min(...body.map(({ top }) => top)) - bounds.top) / bounds.height,
    (Math.max(...body.map(({ right }) => right)) - bounds.left) / bounds.width,
    (Math.max(...body.map(({ bottom }) => bottom)) - bounds.top) / bounds.height,
  ];
  return { problems, width: Math.round(bounds.width), extent };
}
