/** Copies the labels of Mermaid's SVG. */
import { copyGeometry, type FlattenOptions, themeColorOf } from './context.ts';

function isBold(from: Element | null): boolean {
  return from !== null && Number(getComputedStyle(from).fontWeight) > 400;
}

function setFont(options: FlattenOptions, from: Element, made: Element): void {
  const style = getComputedStyle(from);
  made.setAttribute('fill', themeColorOf(options, from.querySelector('tspan') ?? from, 'fill'));
  made.setAttribute('font-size', style.fontSize.replace('px', ''));
  if (style.textAnchor !== 'start') made.setAttribute('text-anchor', style.textAnchor);
  if (style.dominantBaseline !== 'auto') made.setAttribute('dominant-baseline', style.dominantBaseline);
  if (isBold(from)) made.setAttribute('font-weight', '700');
}

function frameWord({ frameWords }: FlattenOptions, keyword: string): string {
  const word = frameWords[keyword];
  if (word === undefined) throw new Error(`the frame "${keyword}" has no word in this language`);
  return word;
}

/** Returns a clean copy of a `<text>` or `<tspan>`, or an empty list if it is blank. */
export function cleanText(options: FlattenOptions, from: Element): readonly Element[] {
  if (from.textContent?.trim() === '') return [];
  const made = copyGeometry(from);
  if (from.tagName === 'text') setFont(options, from, made);
  else if (isBold(from) && !isBold(from.parentElement)) made.setAttribute('font-weight', '700');
  for (const child of from.childNodes) {
    if (child instanceof Text && from.matches('.labelText')) made.append(frameWord(options, child.data));
    else if (child instanceof Text) made.append(child.data);
    else if (child instanceof Element && child.tagName === 'tspan')
      for (const inner of cleanText(options, child))
        made.append(...(inner.attributes.length === 0 ? inner.childNodes : [inner]));
  }
  return [made];
}
