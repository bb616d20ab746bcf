/** Copies the boxes, lines and arrows of Mermaid's SVG, with their styles as attributes. */
import { copyGeometry, element, type FlattenOptions, rounded, themeColorOf } from './context.ts';

/** The SVG shape elements that are copied. */
export const SHAPES = ['path', 'rect', 'circle', 'ellipse', 'line', 'polygon', 'polyline'];

function hasNoSize(from: Element): boolean {
  if (!(from instanceof SVGGraphicsElement)) return false;
  const { width, height } = from.getBBox();
  return width === 0 && height === 0;
}

/** Copies a shape's geometry. The background of an edge's label shrinks to the text, so that it hides less of the edges. */
function outline(from: Element): Element {
  const text = from.matches('.edgeLabel > rect') ? from.nextElementSibling : null;
  if (!(text instanceof SVGGraphicsElement)) return copyGeometry(from);
  const { x, y, width, height } = text.getBBox();
  const box = { x: x - 2, y: y - 2, width: width + 4, height: height + 4 };
  const made = element('rect');
  for (const [name, length] of Object.entries(box)) made.setAttribute(name, rounded(String(length)));
  return made;
}

function drawLine(options: FlattenOptions, from: Element, made: Element): void {
  const stroke = themeColorOf(options, from, 'stroke');
  const style = getComputedStyle(from);
  if (stroke === 'none' || style.strokeWidth === '0px') return;
  made.setAttribute('stroke', stroke);
  made.setAttribute('stroke-width', rounded(style.strokeWidth.replace('px', '')));
  const dashes = style.strokeDasharray.replaceAll('px', '');
  if (dashes !== 'none' && !/^(1, 0|0, 0|0|1)$/.test(dashes)) made.setAttribute('stroke-dasharray', dashes);
}

/** Returns a clean copy of the shape, or an empty list if it is invisible. */
export function cleanShape(options: FlattenOptions, from: Element): readonly Element[] {
  const fill = themeColorOf(options, from, 'fill');
  if (hasNoSize(from) || (fill === 'none' && themeColorOf(options, from, 'stroke') === 'none')) return [];
  const made = outline(from);
  made.setAttribute('fill', fill);
  drawLine(options, from, made);
  return [made];
}
