import { existsSync, globSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';

const read = (file) => readFileSync(file, 'utf8').replace(/\r\n/g, '\n');
const matches = (text, pattern) => [...text.matchAll(pattern)].map((match) => match[1]);
const INDEX = 'docs/README.md';
const pages = globSync('docs/**/*.md').map((file) => file.replaceAll('\\', '/'));

function anchorsOf(file) {
  return matches(read(file), /^#+ (.+)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\d -]/gu, '')
      .replaceAll(' ', '-'),
  );
}

/** The files and anchors that a page links to, without links to other sites. */
function linksOf(file) {
  const prose = read(file).replace(/^```[\s\S]*?^```|`[^`\n]*`/gm, '');
  return matches(prose, /\]\((?!https?:)([^)]+)\)/g).map((link) => {
    const [path, anchor] = link.split('#');
    return { target: path ? posix.join(file, '..', path) : file, anchor };
  });
}

/** npm always packs the README and the licence. */
const packed = ['README.md', 'LICENSE', ...JSON.parse(read('package.json')).files];
const isPacked = (file) => packed.some((entry) => `${file}/`.startsWith(`${entry}/`));

describe.each(['README.md', 'CONTRIBUTING.md', 'CHANGELOG.md', ...pages])('%s', (file) => {
  const text = read(file);

  it('links to files and headings that exist', () => {
    const broken = linksOf(file).filter(
      ({ target, anchor }) =>
        !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor)),
    );
    expect(broken).toEqual([]);
  });

  it('links only to files that are in the npm archive', () => {
    expect(linksOf(file).filter(({ target }) => !isPacked(target))).toEqual([]);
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

it('from version 2 on, a changelog entry says what is new before how to upgrade', () => {
  const entries = read('CHANGELOG.md').split(/^## /m).slice(1);
  for (const entry of entries.filter((text) => Number.parseInt(text, 10) >= 2))
    expect(entry).not.toMatch(/^.+\n\n### Upgrading\n/);
});

it("the changelog's first released entry is the package's version", () => {
  const [newest] = matches(read('CHANGELOG.md'), /^## (?!Unreleased$)(\S+)/gm);
  expect(newest).toBe(JSON.parse(read('package.json')).version);
});

it('the README shows exactly the pictures of the manual', () => {
  const pictures = globSync('docs/images/*').map((file) => file.replaceAll('\\', '/'));
  expect(matches(read('README.md'), /<img src="([^"]+)"/g).sort()).toEqual(pictures.sort());
});

it('the index lists every page of the manual', () => {
  const listed = [INDEX, ...linksOf(INDEX).map(({ target }) => target)];
  expect(pages.filter((page) => !listed.includes(page))).toEqual([]);
});

it('the manual quotes the current conformance figures', () => {
  for (const { steps, stepsPassed } of JSON.parse(read('content/conformance.json')).families)
    expect(read('docs/simulator/conformance.md')).toContain(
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
