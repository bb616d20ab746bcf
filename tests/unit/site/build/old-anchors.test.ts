import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { mdxToJs } from 'satteri';
import { describe, expect, it } from 'vitest';
import { LANGUAGES, languageFolder } from '#i18n/language.ts';
import { withGuideParts } from '#site/build/guide-source.ts';
import { noWrapPlugin } from '#site/build/no-wrap.ts';
import { oldAnchorPlugins } from '#site/build/old-anchors.ts';
import { withoutSlides } from '#site/build/strip-slides.ts';
import {
  anchorProblems,
  isOnOtherPage,
  oldAnchorsOf,
  parseOldAnchors,
  readOldAnchors,
  targetOf,
} from '#site/course/old-anchors.ts';

async function compiled(file: string, source = readFileSync(file, 'utf8')) {
  const { code } = await mdxToJs(
    withoutSlides(
      /^guide:/m.test(source) ? withGuideParts(source, file.includes('/en/') ? 'en' : 'de') : source,
    ),
    {
      fileURL: pathToFileURL(file),
      features: { math: true, directive: true },
      hastPlugins: [noWrapPlugin, ...oldAnchorPlugins],
    },
  );
  return code;
}

async function compiledIds(file: string, source?: string) {
  const code = await compiled(file, source);
  return [...code.matchAll(/\bid: "([^"]+)"/g)].map(([, id]) => id);
}

describe('the file of old anchors', () => {
  const pages = Object.keys(readOldAnchors()).flatMap((page) => LANGUAGES.map((lang) => ({ page, lang })));

  it.each(pages)('puts the anchors of $page ($lang) before their headings', async ({ page, lang }) => {
    const ids = await compiledIds(`content/docs/${languageFolder(lang)}${page}.mdx`);
    for (const [target, slugs] of Object.entries(oldAnchorsOf(lang, page))) {
      const expected = target.startsWith('_') || isOnOtherPage(target) ? slugs : [...slugs, target];
      const start = ids.indexOf(slugs[0]);
      expect(ids.slice(start, start + expected.length)).toEqual(expected);
    }
  });

  it.each(LANGUAGES)('leads moved sections to anchors that the other page has (%s)', async (lang) => {
    const fileOf = (page: string) => `content/docs/${languageFolder(lang)}${page}.mdx`;
    const code = await compiled(fileOf('dual-node/architecture'));
    const addresses = [...code.matchAll(/"data-moved-to": "([^"]+)"/g)].map(([, address]) => address);
    const headings = await compiledIds(fileOf('dual-node/networks'));
    const views = readFileSync(fileOf('dual-node/networks'), 'utf8').matchAll(/Figure view="(\w+)"/g);
    const figures = [...views].map(([, view]) => `figure-dual-node-${view}`);
    const known = [...headings, ...figures, 'spof-dual-node'].map((id) => `../networks/#${id}`);
    expect(addresses).toHaveLength(9);
    expect(known).toEqual(expect.arrayContaining(addresses));
  });

  it('stops the build when a target heading is gone', async () => {
    await expect(compiledIds('content/docs/en/zfs/pools.mdx', '## Other')).rejects.toThrow(
      /old-anchors\.yaml, zfs\/pools \(en\): The heading '.+' no longer exists.+_top, other, _end/,
    );
  });

  it('refuses an old slug that is current or listed twice', () => {
    expect(anchorProblems({ _top: ['a'], now: ['b'], _end: ['c'] }, ['now'])).toEqual([]);
    expect(anchorProblems({ _top: ['now'] }, ['now'])).toEqual([expect.stringContaining('a current one')]);
    expect(anchorProblems({ _top: ['a'], now: ['a'] }, ['now'])).toEqual([expect.stringContaining('twice')]);
  });

  it('refuses an unknown page, an unknown language and a slug with #', () => {
    expect(() => parseOldAnchors('zfs/gone: { en: { _top: [a] } }')).toThrow(
      'en/zfs/gone.mdx does not exist',
    );
    expect(() => parseOldAnchors('zfs/pools: { fr: { _top: [a] } }')).toThrow('fr');
    expect(() => parseOldAnchors('zfs/pools: { en: { _top: ["#a"] } }')).toThrow('no #');
  });

  it('finds the target of an old slug', () => {
    expect(targetOf({ _top: ['a'], now: ['b'] }, 'b')).toBe('now');
    expect(targetOf({ now: ['b'] }, 'now')).toBeUndefined();
  });
});

it.each(['\n', '\r\n', '\r'])('reads the file with the line ending %j', (end) => {
  const text = ['# A comment', 'zfs/pools:', '  en:', '    _top: [a]'].join(end);
  expect(parseOldAnchors(text)).toEqual({ 'zfs/pools': { en: { _top: ['a'] } } });
});
