import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { withImports } from '#site/build/lesson-imports.ts';

const known = new Map([
  ['Hook', '/c/Hook.astro'],
  ['TalkSlide', '/c/TalkSlide.astro'],
]);

describe('imports for lessons', () => {
  it('come after the front matter, for the components that are used', () => {
    const text = '---\ntitle: A\n---\n\n<Hook>\n\nText\n\n</Hook>\n';
    expect(withImports(text, known)).toBe(
      "---\ntitle: A\n---\n\nimport Hook from '/c/Hook.astro';\n\n\n<Hook>\n\nText\n\n</Hook>\n",
    );
  });

  it('are not added if the lesson imports the component itself or uses none', () => {
    const own = "import TalkSlide from './mine.astro';\n\n<TalkSlide />\n";
    expect(withImports(own, known)).toBe(own);
    expect(withImports('Hooked on <b>text</b>', known)).toBe('Hooked on <b>text</b>');
  });

  it('are not added for a similarly named component', () => {
    expect(withImports('<Slideshow />', known)).toBe('<Slideshow />');
  });

  it('are not written by hand in any page of the course', () => {
    const pages = readdirSync('content/docs', { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.mdx'),
    );
    const hasImport = (name: string) =>
      /^import .* from /m.test(readFileSync(`content/docs/${name}`, 'utf8'));
    expect(pages.filter(hasImport)).toEqual([]);
  });
});
