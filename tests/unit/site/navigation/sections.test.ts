import { globSync, readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { LANGUAGES, languageFolder } from '#i18n/language.ts';
import { coursePath } from '#site/course/course-path.ts';
import { FOOTER_PAGES, SECTIONS, sectionOf, slugOf } from '#site/navigation/sections.ts';
import { navigationTexts } from '#site/navigation/texts.ts';

it('puts every page except the landing page into a section', () => {
  const slugs = readdirSync('content/docs', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.mdx') && !file.startsWith('en/'))
    .map((file) => file.replace(/(\/?index)?\.mdx$/, ''));
  expect(slugs.filter((slug) => !sectionOf(slug))).toEqual(['']);
});

it.each([
  ['course', 'course'],
  ['course/quiz', 'course'],
  ['first-hour', 'course'],
  ['offline', 'course'],
  ['exam/quiz', 'course'],
  ['exam/final', 'practice'],
  ['practice', 'practice'],
  ['labs/any-lab', 'practice'],
  ['how-to/grow-pool', 'guides'],
  ['glossary', 'guides'],
  ['my-cluster', 'tools'],
  ['tools/pool-planner', 'tools'],
  ['tools/vdev-removal', 'tools'],
  ['presenter/webinar', 'teach'],
  ['tools-old', undefined],
])('finds the section of %s', (slug, id) => {
  expect(sectionOf(slug)?.id).toBe(id);
});

it.each(LANGUAGES)(
  'calls each page by its title in the header, the sidebar, the footer and the path: %s',
  (lang) => {
    const titleOf = (slug: string): string => {
      const page = `content/docs/${languageFolder(lang)}${slug}`;
      const [file] = globSync([`${page}.mdx`, `${page}/index.mdx`]);
      return parse(readFileSync(file, 'utf8').split('---')[1]).title;
    };
    const text = navigationTexts(lang);
    const { tour, placement, shortCourseQuiz, drills, exam } = coursePath(lang, () => true);
    const links = [
      ...SECTIONS.flatMap(({ id, home, entries }) => [{ slug: home, label: id }, ...entries]),
      ...FOOTER_PAGES,
      { slug: 'progress', label: 'progress' },
    ].map(({ slug, label }) => ({ slug, label: text(label) }));
    for (const { slug, label } of [...links, placement, shortCourseQuiz, drills, exam])
      expect(label, slug).toBe(titleOf(slug));
    expect(titleOf(tour.slug).split(':')[0]).toBe(tour.label);
  },
);

it('lists no page twice', () => {
  const pages = SECTIONS.flatMap(({ entries }) => entries);
  const slugs = [...[...pages, ...FOOTER_PAGES].map(({ slug }) => slug), ...SECTIONS.map(({ home }) => home)];
  expect(slugs).toEqual([...new Set(slugs)]);
});

it.each([
  ['/', '/', ''],
  ['/en/', '/', ''],
  ['/tools/en/exam/final/', '/tools/', 'exam/final'],
  ['/course/labs', '/course/', 'labs'],
])('reads the slug of %s below %s', (path, base, slug) => {
  expect(slugOf(new URL(path, 'http://localhost'), base)).toBe(slug);
});
