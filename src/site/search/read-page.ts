/**
 * Extracts the searchable text from a built page. Starlight's `data-pagefind-…` attributes mark what to include and
 * ignore.
 */
import { HTMLElement, parse } from 'node-html-parser';
import { type PageKind, type SearchPage, type Section, TERMS_SEPARATOR } from './index-file.ts';

const NOT_TEXT = new Set(['script', 'style', 'template', 'noscript', 'nav', 'svg', 'h1']);

/**
 * Where an element touches another, such as two buttons, or a label touches its sentence. Only the coloured pieces of
 * a code line belong together.
 */
const BETWEEN_ELEMENTS =
  /(?<=<\/\w+>)(?=<\w|\p{Lu})(?!(?<=<\/span>)<span [^>]*style=)|(?=<(?:button|label|option|summary)\b)/gu;

/** Looks at the attributes' raw text first, because parsing those of every element is slow. */
const isIgnored = (element: HTMLElement): boolean =>
  NOT_TEXT.has(element.localName) ||
  element.classList.contains('sr-only') ||
  (element.rawAttrs.includes('data-pagefind-ignore') && element.hasAttribute('data-pagefind-ignore'));

function removeIgnored(parent: HTMLElement): void {
  parent.childNodes = parent.childNodes.filter((node) => !(node instanceof HTMLElement && isIgnored(node)));
  for (const node of parent.childNodes) if (node instanceof HTMLElement) removeIgnored(node);
}

const textOf = (element: HTMLElement | null): string =>
  (element?.structuredText ?? '').replaceAll('\u00ad', '').replaceAll(/\s+/g, ' ').trim();

function sectionsOf(body: HTMLElement): readonly Section[] {
  const parts = body.innerHTML.replaceAll(BETWEEN_ELEMENTS, ' ').split(/(?=<h2[\s>])/);
  return parts
    .map((html) => {
      const part = parse(html, { blockTextElements: {} });
      const heading = part.querySelector('h2');
      heading?.remove();
      return { anchor: heading?.id ?? '', heading: textOf(heading), text: textOf(part) };
    })
    .filter(({ text }) => text !== '');
}

function glossaryTerms(body: HTMLElement, path: string): readonly SearchPage[] {
  return body.querySelectorAll('.entry').map((entry) => ({
    path: `${path}#${entry.id}`,
    kind: 'term',
    title: textOf(entry.querySelector('.entry-term')),
    description: '',
    terms: entry.querySelectorAll('.entry-full, .entry-other').map(textOf),
    sections: [{ anchor: '', heading: '', text: textOf(entry.querySelector('dd')) }],
  }));
}

function errorMessages(body: HTMLElement, path: string): readonly SearchPage[] {
  return body.querySelectorAll('[data-message]').map((entry) => {
    removeIgnored(entry);
    const [title = '', ...terms] = entry.querySelectorAll('dt').map(textOf);
    const sections = [{ anchor: '', heading: '', text: textOf(entry.querySelector('dd')) }];
    return { path: `${path}#${entry.id}`, kind: 'message', title, description: '', terms, sections };
  });
}

/**
 * Returns the page's index entries: usually one, and none if it is excluded from the search. Each term of the glossary
 * and each error message is an entry of its own.
 */
export function readPage(html: string, path: string, kind: PageKind): readonly SearchPage[] {
  const main = html.slice(html.indexOf('<main'), html.lastIndexOf('</main>') + '</main>'.length);
  const body = parse(main).querySelector('[data-pagefind-body]');
  if (!body) return [];
  if (kind === 'term') return glossaryTerms(body, path);
  const head = parse(
    html
      .slice(0, html.indexOf('</head>'))
      .match(/<meta name="[^"]*" content="[^"]*"\/?>/g)
      ?.join('') ?? '',
  );
  const meta = (name: string) => head.querySelector(`meta[name=${name}]`)?.getAttribute('content');
  const title = textOf(body.querySelector('h1'));
  const messages = html.includes('data-message') ? errorMessages(body, path) : [];
  removeIgnored(body);
  const terms = meta('keywords')?.split(TERMS_SEPARATOR) ?? [];
  const description = meta('description') ?? '';
  return [{ path, kind, title, description, terms, sections: sectionsOf(body) }, ...messages];
}
