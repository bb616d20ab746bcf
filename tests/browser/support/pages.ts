/** The site's pages by kind. Slugs are below a language's root: `''`, `about/`, `availability/formula/` … */
import { existsSync, readdirSync } from 'node:fs';
import { BUILD_A_CLUSTER_ID, builtInCatalog } from '#site/exercises/catalog.ts';
import { forwardings } from '#site/forwarding/forwardings.ts';

/** The pages of `content/docs/` in one language. */
export const CONTENT_SLUGS = readdirSync('content/docs', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.mdx') && !file.startsWith('en/'))
  .map((file) => file.replace(/(index)?\.mdx$/, '').replace(/([^/])$/, '$1/'));

/**
 * `pages.spec.ts` scans these. Together they show every layout and every kind of component, and `built-html.spec.ts`
 * names a page to add if they do not.
 */
export const SCANNED_SLUGS = [
  '',
  'about/',
  'availability/formula/',
  'availability/table/',
  'cheat-sheet/',
  'course/',
  'demo/',
  'embed/years/',
  'errata/',
  'exam/summary-and-exam/',
  'exercise/',
  'getting-started/arriving/',
  'glossary/',
  'how-to/',
  'how-to/build-cluster/',
  'how-to/error-messages/',
  'how-to/update-node/',
  'labs/',
  'live-demo/setting-up/',
  'nested-lab/',
  'offline/',
  'placement/',
  'practice/',
  'presenter/questions/',
  'presenter/webinar/',
  'progress/',
  'raid/layers/',
  'references/',
  'simulation/',
  'tools/',
  'tools/plan-a-cluster/',
  'tools/vdev-expansion/',
  'trainer/',
  'trainer/workshop/',
  'zfs-limits/quiz/',
  'zfs-limits/usable-capacity/',
  'zfs/pools/',
];

export const LABS = builtInCatalog().filter(({ kind, id }) => kind === 'lab' && id !== BUILD_A_CLUSTER_ID);

/** The bare pages of widgets. Only the build knows them, because it extracts them from the other pages. */
export const EMBEDDED_SLUGS = (existsSync('dist/embed') ? readdirSync('dist/embed') : [])
  .filter((name) => !name.includes('.'))
  .map((name) => `embed/${name}/`);

export const FORWARDING_SLUGS = forwardings('en').map(({ page }) => `${page}/`);

/** The one page that serves both languages. */
export const NOT_FOUND_PAGE = '404.html';

/** The languages share their markup, so axe scans one. Choosing by the slug keeps the choice when pages are added. */
export const scannedRootOf = (slug: string): string => (slug.length % 2 === 0 ? '/' : '/en/');
