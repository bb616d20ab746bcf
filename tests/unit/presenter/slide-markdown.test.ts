import MarkdownIt from 'markdown-it';
import { Fragment, h } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parseDeck } from '#presenter/custom/deck.ts';
import { renderMarkdown } from '#presenter/custom/markdown.tsx';

const images = [{ name: 'büro', alt: 'Two racks', data: 'data:image/png;base64,AAAA' }];
const html = (children) => render(h(Fragment, null, children));
const shown = (source: string) => html(renderMarkdown(source, images).blocks);

describe('Markdown on a slide', () => {
  it.each([
    ['**a** `b`\nc', '<p><strong>a</strong> <code>b</code><br/>c</p>'],
    ['- a\n  - b\n- c', '<ul><li>a<ul><li>b</li></ul></li><li>c</li></ul>'],
    ['# a\n3. b', '<h3>a</h3><ol start="3"><li>b</li></ol>'],
    ['a | b\n--|--:\n1 | 2', '<tr><td>1</td><td data-align="right">2</td></tr>'],
    ['```sh\n![](büro)\n<b>\n```', '<code>![](büro)\n&lt;b></code>'],
    ['[a](HTTPS://example.org)', '<a href="HTTPS://example.org" target="_blank" rel="noreferrer">a</a>'],
    ['<https://example.org/a%20b>', '>https://example.org/a%20b</a>'],
    ['<img src=x onerror=a>', '<p>&lt;img src=x onerror=a></p>'],
    [
      'a\n![](Büro.png)',
      '<p>a</p><div class="own-figure"><img src="data:image/png;base64,AAAA" alt="Two racks"/>',
    ],
    ['![A *plan*](büro)', 'alt="A plan"'],
  ])('renders %j', (source, expected) => {
    expect(shown(source)).toContain(expected);
    expect(renderMarkdown(source, images).issues).toEqual([]);
  });

  it.each([
    ['![a](https://example.org/büro.png)', 'remote-image'],
    ['![a](//example.org/a.png)', 'remote-image'],
    ['![a][b]\n\n[b]: http://example.org/a.png', 'remote-image'],
    ['![a](data:image/png;base64,AAAA)', 'remote-image'],
    ['![a](constructor)', 'unknown-image'],
    ['[a](javascript:alert(1))', 'link'],
    ['<mailto:a@example.org>', 'link'],
    ['[a](/sandbox/)', 'link'],
  ])('neither loads nor links %j, and says why', (source, issue) => {
    expect(shown(source)).not.toMatch(/<img|<a\b/);
    expect(renderMarkdown(source, images).issues).toMatchObject([{ issue }]);
  });

  it('puts an image beside a list', () => {
    const { blocks, aside } = renderMarkdown('- a\n![](büro)', images);
    expect(html(blocks)).toBe('<ul><li>a</li></ul>');
    expect(html(aside)).toContain('<img');
  });
});

describe('a text slide of version 1', () => {
  const migrated = (body: string) => {
    const slide = { kind: 'text', id: 'slide-own-1', title: '', body, notes: '', seconds: 1, reveal: true };
    return shown(
      parseDeck(JSON.stringify({ format: 'quorate-deck', version: 1, slides: [slide] })).slides[0].body,
    );
  };

  it('keeps its paragraphs and flat lists', () => {
    expect(migrated('Intro\r\nmore\n\n- a\n\n    • b\n* c\n-5 °C\n– d')).toBe(
      '<p>Intro</p><p>more</p><ul><li>a</li><li>b</li><li>c</li></ul><p>-5 °C</p><ul><li>d</li></ul>',
    );
  });

  it('shows every combination of marks literally', () => {
    const marks = [
      ...'*_`|#<>\\[]()!&~=+-.:1a ',
      '```',
      '&amp;',
      '&#35;',
      '![a](b)',
      '<http://a.b>',
      '[a]: b',
    ];
    const texts = marks.flatMap((a) => marks.flatMap((b) => [a + b, a + b + a, `${a + b} ${a + a + a}`]));
    for (const text of texts.map((one) => one.trim()).filter(Boolean)) {
      expect(migrated(`- ${text}\n- ${text}`), text).toBe(
        html(h('ul', null, h('li', null, text), h('li', null, text))),
      );
      if (!/^[-*]\s/.test(text))
        expect(migrated(`${text}\n${text}`), text).toBe(html(h('p', null, text)).repeat(2));
    }
  });

  it('fits the limit at its longest', () => {
    expect(migrated('*\n'.repeat(500))).toBe('<p>*</p>'.repeat(500));
  });
});

const table = (columns: number, rows = 99) =>
  `${'a|'.repeat(columns)}\n${'-|'.repeat(columns)}\n${'x\n'.repeat(rows)}\n`;

it('shows tables as text when their filled-in cells exceed the limit', () => {
  expect(shown(table(10)).match(/<t[dh]>/g)).toHaveLength(1000);
  for (const source of [table(100), table(6).repeat(2)]) {
    expect(shown(source)).toMatch(/^<p>a\|a\|/);
    expect(renderMarkdown(source).issues).toEqual([{ issue: 'large-table', target: '1000' }]);
  }
});

describe('the work for a slide', () => {
  function callsOf(prototype: object, method: string, source: string): number {
    const spy = vi.spyOn(prototype, method);
    onTestFinished(() => spy.mockRestore());
    spy.mockClear();
    renderMarkdown(source);
    return spy.mock.calls.length;
  }

  it.each([
    ['a wide table', table(100)],
    ['several tables', table(200, 300).repeat(3)],
    ['a table in a quote', table(100).replace(/^(?=.)/gm, '> ')],
  ])('ends at the limit of cells for %s', (_, source) => {
    const tokensOf = (text: string) => callsOf(new MarkdownIt().block.State.prototype, 'push', text);
    const largestAllowed = tokensOf(table(10));
    expect(largestAllowed).toBeGreaterThan(1000);
    expect(tokensOf(source)).toBeLessThanOrEqual(largestAllowed);
  });

  it.each(['[a] ', '![a] '])('decodes the URL behind many references %j once', (reference) => {
    const source = `[a]: ${'ä'.repeat(2000 + reference.length)}\n\n${reference.repeat(500)}`;
    expect(callsOf(MarkdownIt.prototype, 'normalizeLinkText', source)).toBe(1);
  });
});
