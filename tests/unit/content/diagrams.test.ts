import { describe, expect, it } from 'vitest';
import { allDiagrams, diagramFor, staleDrawings } from '#site/diagrams/catalogue.ts';
import { readDiagram, svgFileNameOf } from '#site/diagrams/source.ts';
import { FRAME_WORDS } from '#tools/diagrams/drawing/frame-words.ts';

const sources = allDiagrams();
const names = [...new Set(sources.map(({ name }) => name))].sort();
const both = sources.map(({ name, lang }) => [name, lang] as const);

/** Counts an SVG's shapes by tag. Text is ignored, because labels wrap differently in each language. */
function shapeCounts(svg: string): Readonly<Record<string, number>> {
  const tags = [...svg.matchAll(/<(rect|path|circle|ellipse|line|polygon|polyline|marker)\b/g)];
  const counts: Record<string, number> = {};
  for (const [, tag = ''] of tags) counts[tag] = (counts[tag] ?? 0) + 1;
  return counts;
}

describe('diagrams', () => {
  it('number at least three', () => expect(names.length).toBeGreaterThanOrEqual(3));

  it('have no rendered SVG whose source has changed or been removed', () =>
    expect(staleDrawings()).toEqual([]));

  it.each(both)('%s.%s has an SVG for its current source', (name, lang) => {
    expect(diagramFor(name, lang).svg).toMatch(/^<svg [^>]*role="img"/);
  });

  it.each(names)('%s has the same shapes in both languages', (name) => {
    expect(shapeCounts(diagramFor(name, 'en').svg)).toEqual(shapeCounts(diagramFor(name, 'de').svg));
    const statements = (lang: 'de' | 'en') => diagramFor(name, lang).drawable.match(/^.*\S.*$/gm)?.length;
    expect(statements('en')).toBe(statements('de'));
  });

  it.each(both)('%s.%s has a title and description, and no scripts, styles or links', (name, lang) => {
    const { svg, title, desc, caption } = diagramFor(name, lang);
    expect(svg).toContain(`<title id="diagram-${name}-title">`);
    expect(svg).toContain(`aria-labelledby="diagram-${name}-title diagram-${name}-desc"`);
    expect(title.length).toBeGreaterThan(15);
    expect(desc.length).toBeGreaterThan(60);
    expect(caption.length).toBeGreaterThan(30);
    expect(svg).not.toMatch(
      /<(style|script|foreignObject|image|use|a)\b|\son\w+=|href|class=|style=|font-family/i,
    );
  });

  it.each(both)('%s.%s has translated frame labels instead of Mermaid’s keywords', (name, lang) => {
    const { svg, drawable } = diagramFor(name, lang);
    const keywords = [...drawable.matchAll(/^\s*(loop|par|alt|opt|critical|break)\b/gm)].map(
      ([, word = '']) => word,
    );
    const said = keywords.map((word) => FRAME_WORDS[lang][word] ?? 'no word');
    expect(said.filter((word) => !svg.includes(`>${word}<`))).toEqual([]);
    if (lang === 'de') expect(svg).not.toMatch(/>(?:loop|par|alt|opt|critical|break)</);
  });

  it.each(both)('%s.%s takes every colour from a token', (name, lang) => {
    const { svg } = diagramFor(name, lang);
    const paints = [...svg.matchAll(/\b(?:fill|stroke)="([^"]*)"/g)].map(([, value = '']) => value);
    expect(paints.length).toBeGreaterThan(5);
    expect(paints.filter((value) => !/^(none|var\(--[a-z-]+\))$/.test(value))).toEqual([]);
  });

  it.each(both)('%s.%s has unique, prefixed ids and no dangling references', (name, lang) => {
    const { svg } = diagramFor(name, lang);
    const ids = [...svg.matchAll(/\bid="([^"]*)"/g)].map(([, id = '']) => id);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter((id) => !id.startsWith(`diagram-${name}-`))).toEqual([]);
    for (const [, id] of svg.matchAll(/url\(#([^)]*)\)/g)) expect(ids).toContain(id);
  });
});

describe('a diagram’s source', () => {
  const text = [
    '%% caption: Ein Bild.',
    'flowchart TB',
    '  accTitle: Titel',
    '  accDescr {',
    '    Ein Kasten',
    '    und ein Pfeil.',
    '  }',
    '  a --> b',
  ].join('\n');

  it('yields its caption, title and description', () => {
    expect(readDiagram('one-box.de.mmd', text)).toMatchObject({
      name: 'one-box',
      lang: 'de',
      caption: 'Ein Bild.',
      title: 'Titel',
      desc: 'Ein Kasten und ein Pfeil.',
    });
    expect(readDiagram('one-box.de.mmd', text).drawable).not.toMatch(/acc(Title|Descr)/);
  });

  it.each([
    ['box.fr.mmd', text, /called <name>\.de\.mmd/],
    ['box.de.mmd', text.replace('%% caption: Ein Bild.\n', ''), /first line must be "%% caption/],
    ['box.de.mmd', text.replace('  accTitle: Titel\n', ''), /accTitle and accDescr/],
  ])('%s is rejected with an error message', (file, source, sentence) => {
    expect(() => readDiagram(file, source)).toThrow(sentence);
  });

  it('maps to a different SVG file when its text or the renderer changes', () => {
    const one = readDiagram('box.de.mmd', text);
    const other = readDiagram('box.de.mmd', `${text}\n  b --> c`);
    expect(svgFileNameOf(one, 'r')).toMatch(/^box\.de\.[0-9a-f]{12}\.svg$/);
    expect(svgFileNameOf(other, 'r')).not.toBe(svgFileNameOf(one, 'r'));
    expect(svgFileNameOf(one, 's')).not.toBe(svgFileNameOf(one, 'r'));
  });

  it('throws if it does not exist', () => {
    expect(() => diagramFor('no-such-picture', 'en')).toThrow(/no-such-picture\.en\.mmd does not exist/);
  });
});
