/**
 * Converts Mermaid's SVG into a minimal one: shapes and text with inline colours, no style sheet, no classes, and
 * only ids that are referenced. An unknown element throws, so that nothing unexpected reaches the site.
 */

import { copyGeometry, element, type FlattenContext, type FlattenOptions, rounded } from './context.ts';
import { stateMark } from './marks.ts';
import { cleanPill, cleanShape, SHAPES } from './shapes.ts';
import { centreLabel, cleanText } from './texts.ts';

/** Elements that are removed. Markers are added back if an arrow references them. */
const DROPPED = [
  'style',
  'symbol',
  'filter',
  'linearGradient',
  'title',
  'desc',
  'script',
  'clipPath',
  'defs',
  'marker',
];

/** Padding for thick strokes and state icons, which extend beyond a shape's bounding box. */
const MARGIN = 4;

function cleanGroup(context: FlattenContext, from: Element): readonly Element[] {
  const pill = cleanPill(context, from);
  if (pill) return pill;
  const children = [...from.children].flatMap((child) => clean(context, child));
  const state = context.states.find((one) => from.matches(`.node.${one}`));
  const all = state ? [...children, ...stateMark(from, state)] : children;
  if (all.length === 0 || !from.hasAttribute('transform')) return all;
  const made = copyGeometry(from);
  made.append(...all);
  centreLabel(from, made);
  return [made];
}

function clean(context: FlattenContext, from: Element): readonly Element[] {
  const { tagName } = from;
  if (DROPPED.includes(tagName) || getComputedStyle(from).display === 'none') return [];
  if (SHAPES.includes(tagName)) return cleanShape(context, from);
  if (tagName === 'text') return cleanText(context, from);
  if (tagName === 'g') return cleanGroup(context, from);
  throw new Error(`<${tagName}> has no place in a diagram; say it otherwise or draw a figure by hand`);
}

function definitions(context: FlattenContext, svg: SVGSVGElement): readonly Element[] {
  const markers = [...context.pointers].map(([from, id]) => {
    const original = svg.querySelector(`[id="${CSS.escape(from)}"]`);
    if (!original) throw new Error(`nothing has the id ${from}`);
    const made = copyGeometry(original);
    made.id = id;
    made.append(...[...original.children].flatMap((child) => clean(context, child)));
    return made;
  });
  if (markers.length === 0) return [];
  const defs = element('defs');
  defs.append(...markers);
  return [defs];
}

function accessibleText(context: FlattenContext, tag: 'title' | 'desc'): Element {
  const made = element(tag, { id: `${context.prefix}-${tag}` });
  made.textContent = context[tag];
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
  const context: FlattenContext = { ...options, pointers: new Map() };
  const body = [...svg.children].flatMap((child) => clean(context, child));
  const root = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  root.setAttribute('viewBox', '');
  root.setAttribute('role', 'img');
  root.setAttribute('aria-labelledby', `${context.prefix}-title ${context.prefix}-desc`);
  root.append(
    accessibleText(context, 'title'),
    accessibleText(context, 'desc'),
    ...definitions(context, svg),
    ...body,
  );
  document.body.append(root);
  crop(root, DOMRect.fromRect(svg.viewBox.baseVal));
  return new XMLSerializer().serializeToString(root).replace(/>(?=<(?!tspan|\/))/g, '>\n');
}
