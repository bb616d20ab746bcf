/** Measures a workbench or a paper lab: which names and answers are clipped, and which controls overlap. */
import { expect, type Locator, type Page } from '@playwright/test';

const SELECTORS = {
  /** Their whole text must be in view. */
  texts: '.pic-node-name, .small-name, .pic-sentence, .term-tabs [role="tab"], [data-control^="tab:"]',
  /** These may need scrolling in a low pane, but their own box must hold their text. */
  parts: '.pic-witness-text b, .pic-guest b, .pic-switch span, .pic-pool-name b',
  /** Their whole box must be in view. */
  answers: '.guide .question :is(label:has(input), input[type="text"], select)',
  controls: 'button, a[href], input, select, summary, [role="tab"]',
  /** These cover other controls on purpose. */
  layers: 'dialog, [role="dialog"], [popover], .lab-paper .guide-actions',
};

/** Runs in the page. */
function layoutFlaws(workbench: Element, selectors: typeof SELECTORS): string[] {
  type Box = Record<'left' | 'top' | 'right' | 'bottom', number>;
  const TOLERANCE_PX = 1.5;
  const shown = (selector: string) =>
    [...workbench.querySelectorAll(selector)].filter(
      (element) =>
        element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
        !element.closest('.sr-only'),
    );
  const nameOf = (element: Element) =>
    `"${(element.ariaLabel || element.textContent || element.outerHTML).trim().slice(0, 40)}"`;
  const intersect = (a: Box, b: Box): Box => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  const hasArea = ({ left, top, right, bottom }: Box) => Math.min(right - left, bottom - top) > TOLERANCE_PX;

  const windows = new Map<Element | null, Box>();

  /** The part of the viewport in which an element can show its content. Each ancestor is measured once. */
  function windowOf(element: Element | null): Box {
    const box = windows.get(element) ?? measureWindow(element);
    windows.set(element, box);
    return box;
  }

  function measureWindow(element: Element | null): Box {
    if (!element || element === document.body)
      return { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
    const { overflowX, overflowY, position } = getComputedStyle(element);
    const outer = windowOf(position === 'fixed' ? null : element.parentElement);
    const { left, top, right, bottom } = element.getBoundingClientRect();
    return intersect(outer, {
      ...(overflowX === 'visible' ? { left: outer.left, right: outer.right } : { left, right }),
      ...(overflowY === 'visible' ? { top: outer.top, bottom: outer.bottom } : { top, bottom }),
    });
  }

  function isClipped(box: Box, within: Element | null): boolean {
    const { left, top, right, bottom } = windowOf(within);
    return Math.max(left - box.left, top - box.top, box.right - right, box.bottom - bottom) > TOLERANCE_PX;
  }

  /** A range measures the whole text, even the part that an ellipsis replaces. */
  function hasClippedText(element: Element): boolean {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    while (walker.nextNode()) {
      const { parentElement } = walker.currentNode;
      range.selectNode(walker.currentNode);
      const box = range.getBoundingClientRect();
      if (hasArea(box) && !parentElement?.closest('.sr-only') && isClipped(box, parentElement)) return true;
    }
    return false;
  }

  const clipped = [
    ...shown(selectors.texts).filter(hasClippedText),
    ...shown(selectors.parts).filter((part) => part.scrollWidth > part.clientWidth + TOLERANCE_PX),
    ...shown(selectors.answers).filter(
      (answer) => isClipped(answer.getBoundingClientRect(), answer.parentElement) || hasClippedText(answer),
    ),
  ];
  const controls = shown(selectors.controls).map((element) => ({
    element,
    layer: element.closest(selectors.layers),
    boxes: [...element.getClientRects()].map((box) => intersect(box, windowOf(element))).filter(hasArea),
  }));
  const overlaps = controls.flatMap((one, at) =>
    controls
      .slice(at + 1)
      .filter((other) => one.layer === other.layer && !one.element.contains(other.element))
      .filter((other) => one.boxes.some((a) => other.boxes.some((b) => hasArea(intersect(a, b)))))
      .map((other) => `${nameOf(one.element)} overlaps ${nameOf(other.element)}`),
  );
  return [...clipped.map((element) => `${nameOf(element)} is clipped`), ...overlaps];
}

export const findLayoutFlaws = (workbench: Locator): Promise<string[]> =>
  workbench.evaluate(layoutFlaws, SELECTORS);

/** A soft check, so that one run reports all states. It tries again, because panes adapt after a resize. */
export async function expectNothingClipped(
  page: Page,
  state: string,
  workbench = page.locator('.wb, .lab-paper'),
): Promise<void> {
  await expect
    .configure({ soft: true })
    .poll(() => findLayoutFlaws(workbench), state)
    .toEqual([]);
}
