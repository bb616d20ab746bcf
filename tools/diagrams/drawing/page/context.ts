/**
 * Options and helpers for flattening Mermaid's SVG: creating elements, copying geometry, and mapping colours.
 */

/** Options for `flattenDrawing`. They are plain data, because they are passed into the browser. */
export interface FlattenOptions {
  /** The prefix of every id in the SVG. */
  readonly prefix: string;
  readonly title: string;
  readonly desc: string;
  /** Maps a computed colour to its CSS variable. */
  readonly paints: Readonly<Record<string, string>>;
  readonly states: readonly string[];
  /** Translated labels of sequence diagram frames, by Mermaid keyword. */
  readonly frameWords: Readonly<Record<string, string>>;
}

const GEOMETRY_ATTRIBUTE = /^(x|y|dx|dy|x1|x2|y1|y2|cx|cy|r|rx|ry|width|height|d|points|transform)$/;

/** Creates an SVG element. */
export function element(tag: string, attributes: Readonly<Record<string, string | number>> = {}): Element {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  return made;
}

/** Rounds the numbers in an attribute to one decimal: a tenth of a pixel is finer than any screen. */
export function rounded(value: string): string {
  return value.replace(/-?\d+\.\d+(e-?\d+)?/g, (number) => String(Math.round(Number(number) * 10) / 10));
}

/** Copies an element with only its geometry attributes. */
export function copyGeometry(from: Element, tag = from.tagName): Element {
  const made = element(tag);
  for (const { name, value } of from.attributes)
    if (GEOMETRY_ATTRIBUTE.test(name) && value !== '')
      made.setAttribute(name, rounded(value.replaceAll('px', '')));
  return made;
}

/**
 * Returns the CSS variable for an element's fill or stroke, or `none`.
 * @throws for a colour outside the theme, because it would not follow the site's theme
 */
export function themeColorOf(options: FlattenOptions, from: Element, property: 'fill' | 'stroke'): string {
  const value = getComputedStyle(from).getPropertyValue(property);
  if (value === 'none' || value === 'rgba(0, 0, 0, 0)') return 'none';
  const token = options.paints[value];
  if (token) return token;
  const where = `<${from.tagName} class="${from.getAttribute('class') ?? ''}">`;
  throw new Error(`${property} of ${where} is ${value}, which is no colour of the theme`);
}
