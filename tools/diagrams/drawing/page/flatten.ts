/**
 * Converts Mermaid's SVG into a minimal one: shapes and text with inline colours, no style sheet, no classes, and
 * no ids but those of its title and description. An unknown element throws, so that nothing unexpected reaches the site.
 */

import { copyGeometry, element, type FlattenOptions, rounded } from './context.ts';
import { stateMark } from './marks.ts';
import { cleanShape, SHAPES } from './shapes.ts';
import { cleanText } from './texts.ts';

/** Elements that are removed. */
const DROPPED = ['style', 'defs', 'title', 'desc'];

/** Padding for thick strokes and state icons, which extend beyond a shape's bounding box. */
const MARGIN = 4;

function cleanGroup(options: FlattenOptions, from: Element): readonly Element[] {
  const children = [...from.children].flatMap((child) => clean(options, child));
  const state = options.states.find((one) => from.matches(`.node.${one}`));
  const all = state ? [...children, ...stateMark(from, state)] : children;
  if (all.length === 0 || !from.hasAttribute('transform')) return all;
  const made = copyGeometry(from);
  made.append(...all);
  return [made];
}

function clean(options: FlattenOptions, from: Element): readonly Element[] {
  const { tagName } = from;
  if (DROPPED.includes(tagName) || getComputedStyle(from).display === 'none') return [];
  if (SHAPES.includes(tagName)) return cleanShape(options, from);
  if (tagName === 'text') return cleanText(options, from);
  if (tagName === 'g') return cleanGroup(options, from);
  throw new Error(`<${tagName}> has no place in a diagram; say it otherwise or draw a figure by hand`);
}

function accessibleText(options: FlattenOptions, tag: 'title' | 'desc'): Element {
  const made = element(tag, { id: `${options.prefix}-${tag}` });
  made.textContent = options[tag];
  return made;
}

/**
 * Crops the view box to the content, removing Mermaid's margins. Mermaid's own view box is the outer limit, because
 * lifelines extend far beyond it.
 */
function crop(root: SVGSVGElement, view: DOMRect): void {
  const { x, y, width, height } = root.getBBox();
  const left = Math.max(Math.floor(x), view.left) - MARGIN;
  const top = Math.max(Math.floor(y), view.top) - MARGIN;
  const right = Math.min(Math.ceil(x + width), view.right) + MARGIN;
  const bottom = Math.min(Math.ceil(y + height), view.bottom) + MARGIN;
  root.setAttribute('viewBox', rounded([left, top, right - left, bottom - top].join(' ')));
}

/** The finished SVG as text. */
export function flattenDrawing(svg: SVGSVGElement, options: FlattenOptions): string {
  const body = [...svg.children].flatMap((child) => clean(options, child));
  const root = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  root.setAttribute('viewBox', '');
  root.setAttribute('role', 'img');
  root.setAttribute('aria-labelledby', `${options.prefix}-title ${options.prefix}-desc`);
  root.append(accessibleText(options, 'title'), accessibleText(options, 'desc'), ...body);
  document.body.append(root);
  crop(root, DOMRect.fromRect(svg.viewBox.baseVal));
  return new XMLSerializer().serializeToString(root).replace(/>(?=<(?!tspan|\/))/g, '>\n');
}
