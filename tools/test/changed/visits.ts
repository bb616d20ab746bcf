/**
 * The list of the pages that each browser test opens. Test runs keep it up to date, and it is committed, so that a
 * fresh clone has it too. A page is named by its address without the language, such as `/how-to/unlock-guest/`.
 */

export const VISITS_FILE = 'tests/browser/visits.tsv';

/** The type of the annotation in which a test reports its pages. */
export const VISITS = 'visits';

/** A final `*` stands for any text, as in `/drills/*`. */
export const EVERY_PAGE = '/*';

/** The pages by test. A test is named as in Playwright's lists: `lab.spec.ts › title of its group › title`. */
export type Visits = ReadonlyMap<string, readonly string[]>;

const HEADING = '# The pages that each test opens, for `npm test -- changed`. Test runs write this file.\n';

/** `http://localhost/en/tour/#game` → `/tour/`. Undefined for `about:blank` and for a file such as an icon. */
export function pageAt(url: string): string | undefined {
  const path = URL.parse(url)?.pathname.replace(/index\.html$/, '');
  return path?.endsWith('/') ? path.replace(/^\/en\//, '/') : undefined;
}

function matches(wanted: string, page: string): boolean {
  return wanted.endsWith('*') ? page.startsWith(wanted.slice(0, -1)) : page === wanted;
}

/** Whether two names, each with or without a `*`, have a page in common. */
export const overlap = (one: string, other: string): boolean => matches(one, other) || matches(other, one);

export function parseVisits(text: string): Visits {
  const rows = text.split(/\r?\n/).flatMap((line) => {
    const [test, pages] = line.split('\t');
    return test && pages ? [[test, pages.split(' ')] as const] : [];
  });
  return new Map(rows);
}

export function formatVisits(visits: Visits): string {
  const rows = [...visits].map(([test, pages]) => `${test}\t${pages.toSorted().join(' ')}\n`);
  return HEADING + rows.sort().join('');
}

/**
 * Adds what a run has seen. A test that opened no page reads the site in another way, so it may depend on any page. An
 * entry that already covers the run stays, because the last navigation of a test may or may not be seen before it ends.
 */
export function withSeen(known: Visits, seen: Visits): Visits {
  const visits = new Map(known);
  for (const [test, opened] of seen) {
    const pages = opened.length === 0 || opened.includes(EVERY_PAGE) ? [EVERY_PAGE] : opened;
    if (!pages.every((page) => known.get(test)?.includes(page))) visits.set(test, pages);
  }
  return visits;
}
