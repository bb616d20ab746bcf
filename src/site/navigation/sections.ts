/** The site's five sections and their pages. Slugs are below the language root, without slashes at the ends. */
import { splitLanguage } from '#i18n/language.ts';
import { COURSE } from '../course/course-map.ts';
import type { NavigationText } from './texts.ts';

/** The label is the page's title, so that a page has one name everywhere. */
interface PageLink {
  readonly slug: string;
  readonly label: NavigationText;
}

interface Section {
  readonly id: 'course' | 'practice' | 'guides' | 'tools' | 'teach';
  /** The slug of the page that the section's header link opens. Its title is the section's name. */
  readonly home: string;
  /** Whether that page lists all that the sidebar would, and therefore has none. */
  readonly isIndex?: boolean;
  /** The section's fixed sidebar entries. The sidebar adds the parts to Course, and the how-to guides to Guides. */
  readonly entries: readonly PageLink[];
  /** Further pages and folders that belong to the section. */
  readonly unlisted?: readonly string[];
}

/** The course page, with the path and the map. */
export const OVERVIEW_SLUG = 'course';

/** The article for newcomers, and the path's first stop. */
export const TOUR_SLUG = 'tour';

export const FOOTER_PAGES: readonly PageLink[] = [
  { slug: 'about', label: 'about' },
  { slug: 'references', label: 'sources' },
  { slug: 'errata', label: 'errata' },
];

export const SECTIONS: readonly Section[] = [
  {
    id: 'course',
    home: OVERVIEW_SLUG,
    isIndex: true,
    entries: [],
    unlisted: [
      ...[TOUR_SLUG, 'first-hour', 'demo', 'placement', 'progress', 'offline'],
      ...[...COURSE, ...FOOTER_PAGES].map(({ slug }) => slug),
    ],
  },
  {
    id: 'practice',
    home: 'practice',
    entries: [
      { slug: 'labs', label: 'labs' },
      { slug: 'drills', label: 'drills' },
      { slug: 'sandbox', label: 'sandbox' },
      { slug: 'terminal', label: 'sandbox.terminal' },
      { slug: 'exam/final', label: 'exam' },
    ],
    unlisted: ['assignment', 'exercise'],
  },
  {
    id: 'guides',
    home: 'how-to',
    entries: [
      { slug: 'cheat-sheet', label: 'cheatSheet' },
      { slug: 'glossary', label: 'glossary' },
      { slug: 'from-vmware', label: 'fromVmware' },
      { slug: 'nested-lab', label: 'ownLab' },
      { slug: 'simulation', label: 'simulation' },
    ],
  },
  {
    id: 'tools',
    home: 'tools',
    isIndex: true,
    entries: [
      { slug: 'tools/plan-a-cluster', label: 'planner' },
      { slug: 'tools/availability-calculator', label: 'calculator' },
      { slug: 'tools/vdev-builder', label: 'pools.capacity' },
      { slug: 'tools/vdev-expansion', label: 'pools.expand' },
      { slug: 'my-cluster', label: 'myCluster' },
    ],
  },
  {
    id: 'teach',
    home: 'trainer',
    isIndex: true,
    entries: [
      { slug: 'presenter', label: 'presenter' },
      { slug: 'presenter/builder', label: 'deckBuilder' },
      { slug: 'trainer/workshop', label: 'workshop' },
      { slug: 'trainer/exercise', label: 'maker' },
      { slug: 'trainer/assignment', label: 'assignment' },
      { slug: 'trainer/results', label: 'results' },
    ],
  },
];

/** Returns a page's section. A page that no section lists inherits its folder's. The landing page has none. */
export function sectionOf(slug: string): Section | undefined {
  const section = SECTIONS.find(
    ({ home, entries, unlisted }) =>
      home === slug || unlisted?.includes(slug) || entries.some((entry) => entry.slug === slug),
  );
  return section ?? (slug.includes('/') ? sectionOf(slug.slice(0, slug.lastIndexOf('/'))) : undefined);
}

/** Whether the page itself shows what its sidebar would. */
export const replacesSidebar = (slug: string): boolean =>
  slug === 'progress' || SECTIONS.some(({ home, isIndex }) => isIndex && home === slug);

export function slugOf({ pathname }: URL, base: string = import.meta.env.BASE_URL): string {
  return splitLanguage(pathname.slice(base.length)).rest.replace(/\/$/, '');
}
