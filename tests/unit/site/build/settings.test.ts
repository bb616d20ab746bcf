import { markdownToHtml } from 'satteri';
import { expect, it } from 'vitest';
import { baseLinksPlugin } from '#site/build/base-links.ts';
import { buildSettings, parseBase, parseLink, parseOrigin } from '#site/build/settings.ts';

it('normalises a sub-path', () => {
  for (const text of ['kurs', '/kurs', 'kurs/', ' /kurs/\r', '//kurs//'])
    expect(parseBase(text, 'BASE')).toBe('/kurs/');
  for (const text of [undefined, '', '/']) expect(parseBase(text, 'BASE')).toBe('/');
  expect(parseBase('it/Kurs_1.0', 'BASE')).toBe('/it/Kurs_1.0/');
});

it.each(['https://example.org/kurs/', '../kurs', './', '/mein kurs/', '/kurs?x', 'C:\\kurs'])(
  'refuses the sub-path %s',
  (text) => {
    expect(() => parseBase(text, 'BASE')).toThrow(/^BASE must be a path such as \/kurs\//);
  },
);

it('prefers --base to BASE', () => {
  expect(buildSettings({ BASE: 'a' }, ['build']).base).toBe('/a/');
  expect(buildSettings({ BASE: 'a' }, ['build', '--base', '/b/', '--outDir', 'x']).base).toBe('/b/');
  expect(buildSettings({}, ['build', '--base=b']).base).toBe('/b/');
});

it('accepts URLs and absolute paths as operator links', () => {
  expect(parseLink(' https://example.org/a?b ', 'X')).toBe('https://example.org/a?b');
  expect(parseLink('/impressum', 'X')).toBe('/impressum');
  expect(parseLink(' ', 'X')).toBeUndefined();
  for (const text of ['example.org/impressum', 'javascript:void 0', '//example.org', 'https://'])
    expect(() => parseLink(text, 'PRIVACY_URL')).toThrow(/^PRIVACY_URL must start with/);
});

it('takes the origin from a public address, with or without the sub-path', () => {
  for (const text of [
    'https://example.org',
    ' HTTPS://Example.org/ ',
    'https://example.org/kurs',
    'https://example.org/kurs/',
  ])
    expect(parseOrigin(text, 'SITE', '/kurs/')).toBe('https://example.org');
  expect(buildSettings({ SITE: 'http://example.org:8080' }, []).origin).toBe('http://example.org:8080');
  expect(buildSettings({ SITE: '' }, []).origin).toBeUndefined();
  for (const text of ['example.org', '/kurs/', 'ftp://example.org', 'https://'])
    expect(() => parseOrigin(text, '--site', '/')).toThrow(/^--site must be an address such as/);
  expect(() => parseOrigin('https://example.org/kurs/', '--site', '/')).toThrow('Set --base /kurs/ too.');
});

it('prefixes only root-relative links with the sub-path', async () => {
  const source =
    '[a](/zfs/#x) [b](#x) [c](https://example.org/) [d](//example.org/) [e][f] ![g](/g.png)\n\n[f]: /en/';
  const { html } = await markdownToHtml(source, { mdastPlugins: [baseLinksPlugin('/kurs/')] });
  expect(html.match(/(?<=(href|src)=")[^"]+/g)).toEqual([
    '/kurs/zfs/#x',
    '#x',
    'https://example.org/',
    '//example.org/',
    '/kurs/en/',
    '/kurs/g.png',
  ]);
});
