/**
 * Copies the labels of Mermaid's SVG. Labels in boxes are centred, so that a wider font on the reader's system is not
 * clipped.
 */
import { copyGeometry, type FlattenContext, themeColorOf } from './context.ts';

function isBold(from: Element | null): boolean {
  return from !== null && Number(getComputedStyle(from).fontWeight) > 400;
}

function setFont(context: FlattenContext, from: Element, made: Element): void {
  const style = getComputedStyle(from);
  made.setAttribute('fill', themeColorOf(context, from.querySelector('tspan') ?? from, 'fill'));
  made.setAttribute('font-size', style.fontSize.replace('px', ''));
  if (style.textAnchor !== 'start') made.setAttribute('text-anchor', style.textAnchor);
  if (style.dominantBaseline !== 'auto') made.setAttribute('dominant-baseline', style.dominantBaseline);
  if (isBold(from)) made.setAttribute('font-weight', '700');
}

function frameWord({ frameWords }: FlattenContext, keyword: string): string {
  const word = frameWords[keyword];
  if (word === undefined) throw new Error(`the frame "${keyword}" has no word in this language`);
  return word;
}

/** Returns a clean copy of a `<text>` or `<tspan>`, or an empty list if it is blank. */
export function cleanText(context: FlattenContext, from: Element): readonly Element[] {
  if (from.textContent?.trim() === '') return [];
  const made = copyGeometry(from);
  if (from.tagName === 'text') setFont(context, from, made);
  else if (isBold(from) && !isBold(from.parentElement)) made.setAttribute('font-weight', '700');
  for (const child of from.childNodes) {
    if (child instanceof Text && from.matches('.labelText')) made.append(frameWord(context, child.data));
    else if (child instanceof Text) made.append(child.data);
    else if (child instanceof Element && child.tagName === 'tspan')
      for (const inner of cleanText(context, child))
        made.append(...(inner.attributes.length === 0 ? inner.childNodes : [inner]));
  }
  return [made];
}

/** Centres a state's label in its box. Mermaid left-aligns it at an offset that depends on its own font. */
export function centreLabel(from: Element, made: Element): void {
  if (!from.matches('.statediagram-state > .label')) return;
  const [, y = '0'] = /translate\([^,]+,\s*([^)]+)\)/.exec(made.getAttribute('transform') ?? '') ?? [];
  made.setAttribute('transform', `translate(0, ${y})`);
  for (const text of made.querySelectorAll('text')) text.setAttribute('text-anchor', 'middle');
}
