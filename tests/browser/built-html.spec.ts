/** What the built files show by themselves. These tests use no page, so they start no browser. */
import { globSync } from 'node:fs';
import { expect } from '@playwright/test';
import { COURSE, LESSON_PAGES, requiredWithLesson } from '#site/course/course-map.ts';
import { labSlug } from '#site/exercises/catalog.ts';
import { forwardings } from '#site/forwarding/forwardings.ts';
import { ANCHORS, LINKS, linkKind, ROUTES } from '../released/samples.ts';
import { LANGUAGES } from './support/accessibility.ts';
import { builtPages, documentAt, isBuilt, surveyOf, textAt } from './support/built-site.ts';
import { ERRATUM_COUNT, TERM_COUNT } from './support/content.ts';
import { GUIDES } from './support/how-to.ts';
import { OTHER_HOST_IN_CSS } from './support/markup/content.ts';
import {
  CONTENT_SLUGS,
  EMBEDDED_SLUGS,
  FORWARDING_SLUGS,
  LABS,
  NOT_FOUND_PAGE,
  SCANNED_SLUGS,
  scannedRootOf,
} from './support/pages.ts';
import { test } from './support/test.ts';

// One worker runs them all, so that it reads each file once.
test.describe.configure({ mode: 'default' });

const linksIn = (address: string, selector: string) =>
  documentAt(address)
    .querySelectorAll(selector)
    .map((link) => link.getAttribute('href') ?? '');

const missingFiles = (addresses: readonly string[]) => addresses.filter((address) => !isBuilt(address));

const inBothLanguages = (slugs: readonly string[]) =>
  LANGUAGES.flatMap(({ root }) => slugs.map((slug) => root + slug));

/** The pages that are neither labs nor forwarding pages. */
const SLUGS = [...CONTENT_SLUGS, 'offline/', ...EMBEDDED_SLUGS];

test('every page is built in both languages, and its markup breaks no rule', () => {
  const slugs = [...SLUGS, 'first-hour/', ...LABS.map(({ id }) => `${labSlug(id)}/`), ...FORWARDING_SLUGS];
  expect(builtPages().toSorted()).toEqual([...inBothLanguages(slugs), `/${NOT_FOUND_PAGE}`].sort());
  expect(builtPages().flatMap((page) => surveyOf(page).flaws.map((flaw) => `${page} ${flaw}`))).toEqual([]);
  expect(
    inBothLanguages(EMBEDDED_SLUGS).filter((page) => !/<astro-island .* data-embed\b/s.test(textAt(page))),
  ).toEqual([]);
});

test('every file and anchor that a page names exists, and no style sheet names another host', () => {
  const isDead = (target: string) => {
    const [path, id] = target.split('#');
    return !isBuilt(path) || (id && !surveyOf(path).ids.has(id));
  };
  const dead = new Set([...new Set(builtPages().flatMap((page) => surveyOf(page).targets))].filter(isDead));
  expect(
    builtPages().flatMap((page) =>
      surveyOf(page).targets.flatMap((one) => (dead.has(one) ? `${page} → ${one}` : [])),
    ),
  ).toEqual([]);
  const sheets = globSync('**/*.css', { cwd: 'dist' });
  expect(sheets.flatMap((path) => OTHER_HOST_IN_CSS.exec(textAt(`/${path}`))?.[0] ?? [])).toEqual([]);
});

test('every kind of component is on a page that the browser scans', () => {
  const seen = new Set(SCANNED_SLUGS.flatMap((slug) => [...surveyOf(scannedRootOf(slug) + slug).components]));
  const unseen = inBothLanguages(SLUGS).flatMap((page) =>
    [...surveyOf(page).components.difference(seen)].map((component) => `${page} ${component}`),
  );
  expect(unseen, 'Add a page with each of these to SCANNED_SLUGS.').toEqual([]);
});

test('every page has a policy, a description, a link preview, an icon and the credit', () => {
  const REQUIRED = [
    /<meta http-equiv="Content-Security-Policy"/,
    /<meta name="description" content="[^"]{20,}/,
    /<title>[^<]*(Proxmox|ZFS|SLA)[^<]* \| Quorate</,
    /<meta property="og:title" content="[^"]*(Proxmox|ZFS|SLA)/,
    /<meta property="og:image:alt" content="[^"]{20,}/,
    /favicon\.svg/,
    /Stefan Bohn/,
    /Inoffiziell|Unofficial/,
  ];
  const flaws = LANGUAGES.flatMap(({ root }) =>
    CONTENT_SLUGS.flatMap((slug) => {
      const html = textAt(root + slug);
      const picture = /<meta property="og:image" content="(?:https?:\/\/[^/]+)?(\/[^"]+\.png)"/.exec(
        html,
      )?.[1];
      const missing = [
        ...REQUIRED.filter((pattern) => !pattern.test(html)),
        ...missingFiles([picture ?? '/picture']),
      ];
      return missing.map((part) => `${root}${slug} lacks ${part}`);
    }),
  );
  expect(flaws).toEqual([]);
});

/** The address at which a released one ends. `merged-lessons.spec.ts` follows such a link in the browser. */
const currentAddress = (address: string) =>
  forwardings('en').reduce(
    (now, { page, successorPage }) => now.replace(new RegExp(`^(/en)?/${page}/`), `$1/${successorPage}/`),
    address,
  );

const hasId = (address: string, id: string) => textAt(currentAddress(address)).includes(` id="${id}"`);

test('every released address still finds its page, its anchor and its widget', () => {
  expect(missingFiles(ROUTES)).toEqual([]);
  for (const page of inBothLanguages(FORWARDING_SLUGS))
    expect(textAt(page)).toMatch(
      new RegExp(`<noscript><meta http-equiv="refresh" content="0; url=${currentAddress(page)}[#"]`),
    );
  // The flash cards had anchors only without scripts, in a copy of the glossary. A `refresh` drops the fragment.
  const anchors = [...ANCHORS].filter(([route]) => !route.endsWith('/flash-cards/'));
  const missing = anchors.flatMap(([route, ids]) =>
    [...ids].filter((id) => !hasId(route, id)).map((id) => `${route}#${id}`),
  );
  expect(missing).toEqual([]);
  const links = LINKS.filter((sample) =>
    ['explorable', 'figure', 'game', 'comparison'].includes(linkKind(sample)),
  );
  expect(links.filter(({ id = '', link = '' }) => !hasId(link, id)).map(({ link }) => link)).toEqual([]);
});

/** Pages that open from a shared link or from a script's button. */
const OPENED_WITH_STATE =
  /^\/en\/(embed\/|exercise\/|assignment\/task\/|drills\/ticket\/|presenter\/(deck|questions)\/)/;

test('links lead from the landing page to every released page that has not been merged', () => {
  const reached = new Set(['/en/']);
  for (const path of reached)
    for (const [page] of surveyOf(path).targets.map((target) => target.split('#')))
      if (/^\/en\/.*\/$/.test(page)) reached.add(page);
  const pages = ROUTES.filter((route) => /^\/en\/.*\/$/.test(route) && !OPENED_WITH_STATE.test(route));
  expect(pages.length).toBeGreaterThan(100);
  const forwarding = FORWARDING_SLUGS.map((slug) => `/en/${slug}`);
  expect(pages.filter((route) => !reached.has(route)).sort()).toEqual(forwarding.sort());
});

test('the end of each lesson marks that lesson as read, and leads on from it', () => {
  for (const { root } of LANGUAGES)
    for (const { lesson, slug } of LESSON_PAGES) {
      const html = textAt(`${root}${slug}/`).replaceAll(/&(quot|#34);/g, '"');
      const added = JSON.stringify(requiredWithLesson(lesson.id));
      const parts = [`data-mark-read="${lesson.id}" data-added="${added}"`, `"page":"${slug}"}"`];
      expect(
        parts.filter((part) => !html.includes(part)),
        root + slug,
      ).toEqual([]);
    }
});

test('the lists of lessons, guides, terms, errata and sources are complete', () => {
  for (const { lang, root } of LANGUAGES) {
    const count = (slug: string, selector: string) => linksIn(root + slug, selector).length;
    const agenda = documentAt(`${root}availability/formula/`).querySelector('nav:has(.agenda)')?.text;
    for (const { title } of COURSE.flatMap(({ lessons }) => lessons)) expect(agenda).toContain(title[lang]);
    expect(count('how-to/', '.lab-index a')).toBe(GUIDES.length);
    expect(count('glossary/', '.entry')).toBe(TERM_COUNT);
    expect(count('glossary/', '.entry-lesson a')).toBeGreaterThan(3);
    expect(count('errata/', '.erratum')).toBe(ERRATUM_COUNT);
    expect(linksIn(`${root}errata/`, '.sl-markdown-content a')).toContain(`${root}references/`);
    expect(count('references/', '.source-list a[href^="https://pve.proxmox.com"]')).toBeGreaterThan(0);
    const [lesson] = linksIn(`${root}references/`, '.source-lessons a');
    expect(linksIn(lesson, '.sl-markdown-content .sources')).toHaveLength(1);
  }
});
