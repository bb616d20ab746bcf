import { describe, expect, it } from 'vitest';
import {
  elementsOf,
  lessonSlugs,
  literalsIn,
  nodesOf,
  type Page,
  parsePage,
  readPage,
  slugsOf,
} from '#tools/content/lesson-page.ts';
import { EXAMPLE_PAGES, examplePage } from './example-pages.ts';

/**
 * Attributes that determine a component's content. List attributes are compared by their string literals, ignoring
 * line breaks.
 */
const CONTENT_ATTRIBUTES = [
  'of',
  'on',
  'line',
  'preset',
  'scenario',
  'name',
  'id',
  'n',
  'since',
  'start',
  'open',
];
const LISTS = ['lines', 'before'];

function componentSignatures({ tree }: Page): readonly string[] {
  return elementsOf(tree).map(({ name, attributes }) =>
    [
      name,
      ...CONTENT_ATTRIBUTES.flatMap((one) =>
        attributes[one] === undefined ? [] : `${one}=${attributes[one]}`,
      ),
      ...LISTS.flatMap((one) => [one, ...literalsIn(attributes[one] ?? '')]),
    ].join(' '),
  );
}

/**
 * The structure that must match in both languages: heading depths, components with their attributes, tables, formulas
 * and links.
 */
function skeleton(page: Page) {
  const { tree } = page;
  const headings = nodesOf(tree, ['heading']).map((node) => (node.type === 'heading' ? node.depth : 0));
  const rows = nodesOf(tree, ['table']).map((node) => nodesOf(node, ['tableRow']).length);
  const formulas = nodesOf(tree, ['math', 'inlineMath']).length;
  const links = nodesOf(tree, ['link']).length;
  return { headings, components: [...componentSignatures(page)].sort(), rows, formulas, links };
}

describe('both languages', () => {
  it('have the same pages', () => {
    expect(slugsOf('en')).toEqual(slugsOf('de'));
    expect(lessonSlugs().length).toBeGreaterThanOrEqual(6);
  });

  const slugs = slugsOf('de');
  const pageOf = (lang, slug) => (slugs.includes(slug) ? readPage(lang, slug) : examplePage(lang, slug));

  for (const slug of new Set([...slugs, ...EXAMPLE_PAGES.map((page) => page.slug)])) {
    it(`${slug}: same headings, components, figures, tables and formulas`, () => {
      expect(skeleton(pageOf('en', slug))).toEqual(skeleton(pageOf('de', slug)));
    });

    it(`${slug}: same id, module, slide, minutes, objectives and sources`, () => {
      const facts = ({ frontMatter: { id, module, slide, minutes, objectives, sources } }: Page) => {
        const count = (list: unknown) => (Array.isArray(list) ? list.length : 0);
        const addresses = JSON.stringify(sources ?? []).match(/"url":"[^"]*"/g);
        return {
          id,
          module,
          slide,
          minutes,
          objectives: count(objectives),
          sources: count(sources),
          addresses,
        };
      };
      expect(facts(pageOf('en', slug))).toEqual(facts(pageOf('de', slug)));
    });
  }

  it('a missing figure, heading or value is noticed', () => {
    const page = (source: string) => skeleton(parsePage('de', 'probe/probe', source));
    const whole = '## Eins\n\n<Value of="formula/server.a" />\n\n<MtbfConventions lang="de" />\n';
    expect(page(whole)).not.toEqual(page(whole.replace('## Eins', '')));
    expect(page(whole)).not.toEqual(page(whole.replace('server.a', 'server.year')));
    expect(page(whole)).not.toEqual(page(whole.replace('<MtbfConventions lang="de" />', '')));
  });

  it.each([
    ['a line of a session', "'PMX1# pvecm status'", "'PMX1# pvecm nodes'"],
    ['what was done before', "before={['@ advance 5s']} ", ''],
    ['the start of a session', 'start="pair"', 'start="trio"'],
    ['a diagram', 'name="write-hole"', 'name="precopy"'],
    ['a question', 'id="M4-Q2"', 'id="M4-Q3"'],
  ])('another value of %s is noticed', (_, from, to) => {
    const page = (source: string) => skeleton(parsePage('de', 'probe/probe', source));
    const whole = `<Session start="pair" before={['@ advance 5s']} lines={['PMX1# pvecm status']} />

<Diagram name="write-hole" />

<Check id="M4-Q2" />
`;
    expect(whole).toContain(from);
    expect(page(whole.replace(from, to))).not.toEqual(page(whole));
    expect(page(whole.replace("{['PMX", "{[\n  'PMX"))).toEqual(page(whole));
  });
});
