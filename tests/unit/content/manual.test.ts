import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';

const read = (file) => readFileSync(file, 'utf8').replace(/\r\n/g, '\n');
const matches = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);
const pages = globSync('docs/**/*.md').map((file) => file.replaceAll('\\', '/'));

function anchorsOf(file) {
  return matches(read(file), /^#+ (.+)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\d -]/gu, '')
      .replaceAll(' ', '-'),
  );
}

describe.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...pages])('%s', (file) => {
  const text = read(file);

  it('links to files and headings that exist', () => {
    const prose = text.replace(/^```[\s\S]*?^```|`[^`\n]*`/gm, '');
    const broken = matches(prose, /\]\((?!https?:)([^)]+)\)/g).filter((link) => {
      const [path, anchor] = link.split('#');
      const target = path ? join(dirname(file), path) : file;
      return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
    });
    expect(broken).toEqual([]);
  });

  it('names paths and npm scripts that exist', () => {
    const paths = matches(text, /`((?:src|tools|tests|labs|content|docs)\/[\w./-]+)`/g);
    expect(paths.filter((path) => !existsSync(path))).toEqual([]);
    const { scripts } = JSON.parse(read('package.json'));
    expect(matches(text, /npm run ([\w:]+)/g).filter((name) => !(name in scripts))).toEqual([]);
  });
});

it.each(pages.filter((page) => page.startsWith('docs/using/')))('%s names no source or test file', (page) => {
  expect(matches(read(page), /(\b(?:src|tests)\/[\w./-]*|[\w-]+\.(?:tsx?|astro)\b)/g)).toEqual([]);
});

it('a changelog entry begins with its upgrade steps', () => {
  const entries = read('CHANGELOG.md').split(/^## /m).slice(1);
  const upgrades = entries.filter((entry) => entry.includes('### Upgrading'));
  expect(upgrades.length).toBeGreaterThan(0);
  for (const entry of upgrades) expect(entry).toMatch(/^.+\n\n### Upgrading\n/);
});

it("the changelog's first released entry is the package's version", () => {
  const [newest] = matches(read('CHANGELOG.md'), /^## (?!Unreleased$)(\S+)/gm);
  expect(newest).toBe(JSON.parse(read('package.json')).version);
});

it('the README shows every picture of the manual, and only pictures that exist', () => {
  const shown = matches(read('README.md'), /[("]((?:docs|public)\/[\w/-]+\.png)/g);
  expect(shown.filter((file) => !existsSync(file))).toEqual([]);
  expect(shown).toEqual(
    expect.arrayContaining(globSync('docs/images/*').map((file) => file.replaceAll('\\', '/'))),
  );
});

it('the README lists every page of the manual', () => {
  expect(pages.filter((page) => !read('README.md').includes(`](${page})`))).toEqual([]);
});

it('the README quotes the current conformance figures', () => {
  for (const { steps, stepsPassed } of JSON.parse(read('content/conformance.json')).families)
    expect(read('README.md')).toContain(
      `${stepsPassed.toLocaleString('en')} of ${steps.toLocaleString('en')}`,
    );
});

it('the HA specification has every section that the code cites', () => {
  const code = globSync(['src/simulator/ha/**/*.ts', 'tools/conformance/ha/*.ts']).map(read).join('\n');
  const cited = matches(code, /ha-manager\.md, sections? (\d+(?:\.\d+)?)/gi);
  const sections = matches(read('docs/simulator/ha-manager.md'), /^#+ (\d+(?:\.\d+)?)/gm);
  expect(cited.length).toBeGreaterThan(0);
  expect(cited.filter((section) => !sections.includes(section))).toEqual([]);
});
