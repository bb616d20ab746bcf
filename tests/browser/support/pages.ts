/** The lists of pages that axe scans. `built-html.spec.ts` fails if a built page is in none of them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { mergedLessons } from '../../../src/site/course/merged-lessons.ts';
import { builtInCatalog, FIRST_HOUR_ID } from '../../../src/site/exercises/catalog.ts';

const DOCS = 'content/docs';

/** A page without the sidebar has a layout of its own. */
function layoutOf(file: string): string {
  if (/^template: splash/m.test(readFileSync(`${DOCS}/${file}`, 'utf8'))) return file;
  return (
    /^how-to\/(?!index)|^tools\/|quiz\.mdx$/.exec(file)?.[0] ?? (file.includes('/') ? 'lesson' : 'article')
  );
}

/** The pages of `content/docs/` in one language. Slugs are below its root: `''`, `about/`, `availability/formula/` … */
export const CONTENT_PAGES = readdirSync(DOCS, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.mdx') && !file.startsWith('en/'))
  .sort()
  .map((file) => ({
    slug: file.replace(/(index)?\.mdx$/, '').replace(/([^/])$/, '$1/'),
    layout: layoutOf(file),
  }));

/** `pages.spec.ts` visits these in both languages. */
export const PAGES = [
  ...CONTENT_PAGES,
  ...['first-hour/', 'offline/'].map((slug) => ({ slug, layout: slug })),
];

/** `lab-layout.spec.ts` visits these in both languages. */
export const LABS = builtInCatalog().filter(({ kind, id }) => kind === 'lab' && id !== FIRST_HOUR_ID);

/** The bare pages of widgets. Only the build knows them, because it extracts them from the other pages. */
export const EMBEDDED_SLUGS = (existsSync('dist/embed') ? readdirSync('dist/embed') : [])
  .filter((name) => !name.includes('.'))
  .map((name) => `embed/${name}/`);

export const FORWARDING_SLUGS = mergedLessons().map(({ page }) => `${page}/`);

/** The one page that serves both languages. */
export const NOT_FOUND_PAGE = '404.html';

/** The languages share their markup, so axe scans one. Choosing by the slug keeps the choice when pages are added. */
export const scannedRootOf = (slug: string): string => (slug.length % 2 === 0 ? '/' : '/en/');
