import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  entryOf,
  FOOTER_PAGES,
  SECTIONS,
  sectionOf,
  slugOf,
} from '../../../../src/site/navigation/sections.ts';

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

it.each([
  ['terminal', 'sandbox'],
  ['tools/vdev-builder', 'pools'],
  ['tools/vdev-expansion', 'pools'],
])('shows %s as a tab of %s', (slug, label) => {
  expect(entryOf(slug)?.label).toBe(label);
});

it('lists no page twice', () => {
  const pages = SECTIONS.flatMap(({ entries }) => entries.flatMap((entry) => entry.tabs ?? [entry]));
  const slugs = [...pages, ...FOOTER_PAGES].map(({ slug }) => slug);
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
