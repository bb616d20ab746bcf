import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { BASE_PLACEHOLDER } from '#site/build/placeholder.ts';
import { siteFor } from '#site/build/portable.ts';
import { buildSettings } from '#site/build/settings.ts';
import { filesOfLanguage } from '#site/build/site-files.ts';
import { findLesson } from '#site/course/course-map.ts';
import { previewOf, previewPath } from '#site/page/link-preview.ts';
import { searchTitleOf } from '#site/page/search-title.ts';
import { lessonSlugs, readPage } from '#tools/content/lesson-page.ts';
import { FIGURE_PREVIEWS } from '#tools/diagrams/previews/figure-drawings.tsx';
import drawn from '#tools/diagrams/previews/fingerprints.json' with { type: 'json' };
import { previewPages } from '#tools/diagrams/previews/pages.tsx';

const SHORT_COURSE_SLUGS = lessonSlugs().filter((slug) => findLesson(slug).lesson.core);

describe('the committed pictures', () => {
  const pages = previewPages();

  it('are up to date; if not, run `npm run diagrams`', () => {
    expect(drawn).toEqual(Object.fromEntries(pages.map(({ path, fingerprint }) => [path, fingerprint])));
    const files = readdirSync('public/previews').map((file) => `previews/${file}`);
    expect(files.sort()).toEqual(pages.map(({ path }) => path).sort());
  });

  it.each(SHORT_COURSE_SLUGS)('show the title of %s and a figure of that lesson', (slug) => {
    const { source, frontMatter } = readPage('en', slug);
    expect(previewOf(slug)).toBe(slug);
    expect(source).toContain(`Figure view="${FIGURE_PREVIEWS[slug][1]}"`);
    const { html } = pages.find(({ path }) => path === previewPath(slug, 'en'));
    expect(html).toContain(`<h1>${frontMatter.title}</h1>`);
  });

  it('show the bicycle that is sold twice for the tour', () => {
    const { html } = pages.find(({ path }) => path === previewPath(previewOf('tour'), 'en'));
    expect(html).toMatch(/Why two servers are not enough.*bicycle is sold twice/);
  });

  it.each(pages)('$path is a small PNG of 1200 by 630 that says it is unofficial', ({ path, html }) => {
    const png = readFileSync(`public/${path}`);
    expect([png.toString('latin1', 1, 4), png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([
      'PNG',
      1200,
      630,
    ]);
    expect(png.length).toBeLessThan(50_000);
    expect(html).toMatch(/unofficial|Inoffiziell/);
  });
});

it('gives the entry pages and each tool a picture of its own, and other pages a general one', () => {
  const poolQuestions = ['tools/pool-planner', 'tools/vdev-removal'];
  expect(poolQuestions.map(previewOf)).toEqual(['expansion', 'expansion']);
  const tools = readdirSync('content/docs/tools')
    .filter((file) => file !== 'index.mdx')
    .map((file) => `tools/${file.replace('.mdx', '')}`)
    .filter((slug) => !poolQuestions.includes(slug));
  const entries = ['', 'course', 'demo', 'practice', 'presenter/webinar', 'my-cluster', ...tools];
  expect(new Set(entries.map(previewOf)).size).toBe(entries.length);
  expect(['zfs/copy-on-write', 'how-to/grow-pool', '404'].map(previewOf)).toEqual(['course', 'home', 'home']);
});

it.each([
  ['how-to/grow-pool', { title: 'Grow a pool' }, 'Grow a pool – Proxmox how-to'],
  ['labs/grow-pool', { title: 'Grow a pool' }, 'Grow a pool – Proxmox lab'],
  ['clustering/live-migration', { title: 'Live migration' }, 'Live migration – Proxmox HA course'],
  ['stages', { title: 'Architectures with Proxmox VE' }, 'Architectures with Proxmox VE'],
  ['tools', { title: 'Tools', searchTitle: 'ZFS tools' }, 'ZFS tools'],
])('names the subject once in the title of %s', (slug, titles, expected) => {
  expect(searchTitleOf(slug, titles, 'en')).toBe(expected);
});

describe('a site made from the portable build', () => {
  const tags = `<meta property="og:image" content="${BASE_PLACEHOLDER}/previews/home.de.png"/><meta name="twitter:card" content="summary_large_image"/>`;
  const pageWith = (head: string) => `<html><head><meta charset="utf-8"/>${head}</head></html>`;
  const portable = new Map([
    ['index.html', Buffer.from(pageWith(tags))],
    ['previews/home.de.png', Buffer.from('picture')],
  ]);

  it.each([
    [{}, '/previews/home.de.png'],
    [{ BASE: 'kurs' }, '/kurs/previews/home.de.png'],
    [{ BASE: 'kurs', SITE: 'https://example.org/' }, 'https://example.org/kurs/previews/home.de.png'],
  ])('has the picture’s address for %o', (env, address) => {
    const page = siteFor(portable, buildSettings(env, [])).get('index.html');
    expect(String(page)).toContain(`<meta property="og:image" content="${address}"/>`);
  });

  it('has no pictures or preview tags in a downloadable copy', () => {
    const copy = [...filesOfLanguage(portable, 'de')].map(([path, content]) => [path, String(content)]);
    expect(copy).toEqual([['index.html', pageWith('')]]);
  });
});
