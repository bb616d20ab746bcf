import { describe, expect, it } from 'vitest';
import { createSearch } from '#site/search/engine.ts';
import { readPage } from '#site/search/read-page.ts';

const page = (path, kind, title, text, terms = []) => ({
  path,
  kind,
  title,
  description: '',
  terms,
  sections: [{ anchor: 'more', heading: 'Mehr', text }],
});

const search = createSearch({
  lang: 'de',
  synonyms: [
    ['disk', 'platte'],
    ['node', 'knoten'],
  ],
  stopWords: ['wie', 'ich', 'einen', 'eine'],
  pages: [
    page('disk/', 'guide', 'Eine Disk tauschen', 'Der Pool ist beeinträchtigt.', ['too many errors']),
    page('node/', 'guide', 'Einen Node entfernen', 'Der Cluster braucht Quorum.'),
    page('pool/', 'lesson', 'Einen Pool vergrößern', `${'Wort '.repeat(50)}Ein Node hat eine größere Disk.`),
  ],
});
const found = (query) => search(query).map((hit) => hit.page.path);

describe('the search', () => {
  it.each([
    ['a question', 'Wie entferne ich einen Knoten?', 'node/'],
    ['a compound', 'Plattentausch', 'disk/'],
    ['a message among unknown words', 'sdq FAULTED 12 too many errors', 'disk/'],
    ['umlauts spelt out', 'VERGROESSERN', 'pool/'],
    ['decomposed umlauts', 'vergrößern'.normalize('NFD'), 'pool/'],
    ['a slip of the finger', 'Quorun', 'node/'],
    ['an unfinished word', 'Clus', 'node/'],
  ])('understands %s', (_, query, path) => {
    expect(found(query)[0]).toBe(path);
  });

  it.each(['', '  ?! ', 'Kubernetes', 'x'.repeat(100_000)])(
    'finds nothing for an empty or unknown query (%#)',
    (query) => {
      expect(found(query)).toEqual([]);
    },
  );

  it('shows the passage with the most words of the query, synonyms included', () => {
    const { anchor, pieces } = search('Knoten Platte')
      .find((hit) => hit.page.path === 'pool/')
      .passage();
    expect(anchor).toBe('more');
    expect(pieces.filter(({ isFound }) => isFound).map(({ text }) => text)).toEqual(['Node', 'Disk']);
    expect(pieces[0].text).toBe('… ');
  });
});

describe('a built page', () => {
  const body = `<h1>Title</h1><p>One</p><p data-pagefind-ignore>Answer</p>
    <div><h2 id="two">Second &amp; last</h2></div><ul><li>a</li><li>b &lt; c</li></ul>`;

  it('is read by section, without what is marked as ignored', () => {
    const html = `<meta name="keywords" content="x | y"><main data-pagefind-body>${body}</main>`;
    expect(readPage(html, 'a/', 'page')).toMatchObject([
      {
        title: 'Title',
        terms: ['x', 'y'],
        sections: [
          { anchor: '', text: 'One' },
          { anchor: 'two', heading: 'Second & last', text: 'a b < c' },
        ],
      },
    ]);
  });

  it('keeps the labels of neighbouring buttons apart, and a coloured command together', () => {
    const code = '<span style="--0:red">-</span><span style="--0:blue">f</span>';
    const html = `<main data-pagefind-body><button>More</button><button>Back</button> ${code}</main>`;
    expect(readPage(html, 'a/', 'page')[0].sections[0].text).toBe('More Back -f');
  });

  it.each([
    ['<b>Build it</b>Start here', 'Build it Start here'],
    ['<b>Finish</b><span style="--0:red">poweroff</span>', 'Finish poweroff'],
    ['Node<button>Copy</button>', 'Node Copy'],
    ['two <code>VM</code>s, <b>one</b>.', 'two VMs, one.'],
  ])('reads %s as "%s"', (html, text) => {
    expect(readPage(`<main data-pagefind-body>${html}</main>`, 'a/', 'page')[0].sections[0].text).toBe(text);
  });

  it('is left out if it is excluded from the search', () => {
    expect(readPage(`<main>${body}</main>`, 'a/', 'page')).toEqual([]);
  });
});
