/** Each tool has one name: the heading of its page. */
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { LANGUAGES, languageFolder } from '#i18n/language.ts';

/** Where the interface names each tool, as `area:key` of `content/i18n`. */
const TOOLS = {
  'plan-a-cluster': { titles: ['cluster-planner:title', 'landing:planner'], links: [] },
  'availability-calculator': { titles: ['calculator:title', 'landing:calculator'], links: [] },
  'vdev-builder': {
    titles: ['capacity-calculator:title', 'landing:capacity'],
    links: ['my-cluster:pool.builder'],
  },
  'vdev-expansion': { titles: ['expand-pool:title', 'landing:pool'], links: [] },
};
const FORMER_NAMES = /vdev builder|vdev-Baukasten|expansion planner|removal check/i;

const read = (path: string): string => readFileSync(path, 'utf8');
const pages = globSync('content/docs/**/*.mdx').map(read).join('\n');

describe.each(LANGUAGES)('in %s', (lang) => {
  const textAt = (place: string): string => {
    const [area, key = ''] = place.split(':');
    return JSON.parse(read(`content/i18n/${area}.${lang}.json`))[key];
  };

  it.each(Object.entries(TOOLS))('%s has the same name everywhere', (tool, { titles, links }) => {
    const path = `${languageFolder(lang)}tools/${tool}`;
    const { title, searchTitle } = parse(read(`content/docs/${path}.mdx`).split('---')[1] ?? '');
    expect(titles.map(textAt)).toEqual(titles.map(() => title));

    const linkTexts = pages.match(new RegExp(`(?<=\\[)[^\\]]+(?=\\]\\(/${path}/\\))`, 'g')) ?? [];
    expect(linkTexts).not.toEqual([]);
    for (const text of [searchTitle, ...links.map(textAt), ...linkTexts])
      expect(text.toLowerCase()).toContain(title.toLowerCase());
  });
});

it('uses no former name of a tool', () => {
  const files = globSync(['content/{docs,i18n,quizzes}/**/*.{mdx,json,yaml}', 'labs/**/*.yaml']);
  expect(files.filter((file) => FORMER_NAMES.test(read(file)))).toEqual([]);
});
