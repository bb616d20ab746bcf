/** A built page as the rules in this folder read it. */
import { type HTMLElement, parse } from 'node-html-parser';

export interface ParsedPage {
  readonly address: string;
  readonly html: string;
  /** In document order, without the content of templates. */
  readonly elements: readonly HTMLElement[];
  readonly byId: ReadonlyMap<string, HTMLElement>;
}

/** Returns one line for each flaw. */
export type Rule = (page: ParsedPage) => readonly string[];

export const childrenOf = (element: HTMLElement) =>
  element.childNodes.filter(({ nodeType }) => nodeType === 1) as HTMLElement[];

export function parsePage(address: string, html: string): ParsedPage {
  const elements: HTMLElement[] = [];
  const visit = (parent: HTMLElement): void => {
    for (const child of childrenOf(parent)) {
      elements.push(child);
      if (child.rawTagName !== 'template') visit(child);
    }
  };
  visit(parse(html, { blockTextElements: { script: true, style: true } }));
  return {
    address,
    html,
    elements,
    byId: new Map(elements.filter(({ id }) => id).map((one) => [one.id, one])),
  };
}

export function ancestorOf(
  element: HTMLElement,
  fits: (one: HTMLElement) => unknown,
): HTMLElement | undefined {
  for (let next = element.parentNode; next?.rawTagName; next = next.parentNode) if (fits(next)) return next;
}

/** The start of an element's markup, by which a report names it. */
export const quote = (element: HTMLElement): string => element.outerHTML.slice(0, 140);

/** A rule that judges each element by itself. `flawOf` returns what is wrong with it, if anything. */
export const eachElement =
  (flawOf: (element: HTMLElement, page: ParsedPage) => string | false | undefined): Rule =>
  (page) => {
    const flaws: string[] = [];
    for (const element of page.elements) {
      const flaw = flawOf(element, page);
      if (flaw) flaws.push(`${flaw}: ${quote(element)}`);
    }
    return flaws;
  };
