/** What the built files show by themselves. These tests use no page, so they start no browser. */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { COURSE, lessonSlug } from '../../src/site/course/course-map.ts';
import { mergedLessons } from '../../src/site/course/merged-lessons.ts';
import { labSlug } from '../../src/site/exercises/catalog.ts';
import { loadTickets } from '../../src/site/exercises/tickets.ts';
import { createSearch } from '../../src/site/search/engine.ts';
import { ANCHORS, LINKS, linkKind, ROUTES } from '../released/samples.ts';
import { LANGUAGES } from './support/accessibility.ts';
import { builtPages, documentAt, isBuilt, textAt } from './support/built-site.ts';
import { TERM_COUNT } from './support/content.ts';
import { GUIDES } from './support/how-to.ts';
import {
  CONTENT_PAGES,
  EMBEDDED_SLUGS,
  FORWARDING_SLUGS,
  LABS,
  NOT_FOUND_PAGE,
  PAGES,
} from './support/pages.ts';
import { test } from './support/test.ts';

// One worker runs them all, so that it reads each file once.
test.describe.configure({ mode: 'default' });

const linksIn = (address: string, selector: string) =>
  documentAt(address)
    .querySelectorAll(selector)
    .map((link) => link.getAttribute('href') ?? '');

const missingFiles = (addresses: readonly string[]) => addresses.filter((address) => !isBuilt(address));

test('every built page is in a list that axe scans', () => {
  const slugs = [
    ...PAGES.map(({ slug }) => slug),
    ...LABS.map(({ id }) => `${labSlug(id)}/`),
    ...EMBEDDED_SLUGS,
    ...FORWARDING_SLUGS,
  ];
  const listed = LANGUAGES.flatMap(({ root }) => slugs.map((slug) => root + slug));
  expect(builtPages().toSorted()).toEqual([...listed, `/${NOT_FOUND_PAGE}`].sort());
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
    CONTENT_PAGES.flatMap(({ slug }) => {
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
  mergedLessons().reduce(
    (now, { page, successorPage }) => now.replace(`/${page}/`, `/${successorPage}/`),
    address,
  );

const hasId = (address: string, id: string) => textAt(currentAddress(address)).includes(` id="${id}"`);

test('every released route has its file', () => {
  expect(missingFiles(ROUTES)).toEqual([]);
});

test('every released anchor is still on its page', () => {
  const missing = [...ANCHORS].flatMap(([route, ids]) =>
    [...ids].filter((id) => !hasId(route, id)).map((id) => `${route}#${id}`),
  );
  expect(missing).toEqual([]);
});

test('every released link to an explorable finds it on its page', () => {
  const links = LINKS.filter((sample) =>
    ['explorable', 'figure', 'game', 'comparison'].includes(linkKind(sample)),
  );
  expect(links.filter(({ id = '', link = '' }) => !hasId(link, id)).map(({ link }) => link)).toEqual([]);
});

/** Pages that open from a shared link or from a script's button. */
const OPENED_WITH_STATE = /^\/en\/(embed\/|exercise\/|assignment\/task\/|drills\/ticket\/|presenter\/deck\/)/;

test('links lead from the landing page to every released page that has not been merged', () => {
  const reached = new Set(['/en/']);
  for (const path of reached)
    for (const href of linksIn(path, 'a[href^="/en/"]')) reached.add(href.replace(/[?#].*/, ''));
  const pages = ROUTES.filter((route) => /^\/en\/.*\/$/.test(route) && !OPENED_WITH_STATE.test(route));
  expect(pages.length).toBeGreaterThan(100);
  const forwarding = FORWARDING_SLUGS.map((slug) => `/en/${slug}`);
  expect(pages.filter((route) => !reached.has(route)).sort()).toEqual(forwarding.sort());
});

for (const { lang, root } of LANGUAGES) {
  test(`the agenda lists every lesson and has no dead links (${lang})`, () => {
    const address = `${root}availability/formula/`;
    const agenda = documentAt(address).querySelector('nav:has(.agenda)')?.text;
    for (const { title } of COURSE.flatMap(({ lessons }) => lessons)) expect(agenda).toContain(title[lang]);
    const hrefs = linksIn(address, 'nav:has(.agenda) a');
    expect(hrefs.length).toBeGreaterThan(6);
    expect(missingFiles(hrefs)).toEqual([]);
  });

  test(`the glossary lists every term, with working links to the lessons (${lang})`, () => {
    expect(documentAt(`${root}glossary/`).querySelectorAll('.entry')).toHaveLength(TERM_COUNT);
    const hrefs = [...new Set(linksIn(`${root}glossary/`, '.entry-lesson a'))];
    expect(hrefs.length).toBeGreaterThan(3);
    expect(missingFiles(hrefs)).toEqual([]);
  });

  test(`every click path in the lessons and guides is in its command's box (${lang})`, () => {
    const slugs = [
      ...COURSE.flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson))),
      ...GUIDES.map((guide) => `how-to/${guide}`),
    ];
    const paths = slugs.flatMap((slug) =>
      documentAt(`${root}${slug}/`)
        .querySelectorAll('.command-path')
        .map((path) => ({ slug, path })),
    );
    const stray = paths.filter(({ path }) => !path.closest('.command')?.querySelector('.command-line'));
    expect(stray.map(({ slug, path }) => `${slug}: ${path.text}`)).toEqual([]);
    expect(paths.length).toBeGreaterThan(50);
  });
}

/** Queries as admins type them. */
const QUERIES = readFileSync('tests/browser/search-queries.txt', 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split(' | '));

/** A message as another cluster prints it. */
const withOwnNames = (message: string): string =>
  message
    .replaceAll('PMX1', 'hv-north')
    .replaceAll('PMX2', 'berlin')
    .replaceAll(/\b10[01]\b/g, '2417')
    .replaceAll('tank', 'ssdpool')
    .replaceAll('vmdata', 'fast-zfs');

for (const { lang, root } of LANGUAGES) {
  test(`everyday queries find their answer (${lang})`, () => {
    const search = createSearch(JSON.parse(textAt(`${root}search.json`)));
    const queries = QUERIES.filter(([language]) => language === lang);
    expect(queries.length).toBeGreaterThanOrEqual(40);
    const missed = queries.flatMap(([, query, answers]) => {
      const hits = search(query);
      if (answers === '?') return hits[0]?.isUnknownMessage ? [] : [`${query}: ${hits[0]?.page.path}`];
      if (answers === '-')
        return hits.filter(({ isWeak }) => !isWeak).map(({ page }) => `${query}: ${page.path}`);
      const leading = answers.startsWith('!')
        ? hits.slice(0, 1).filter(({ isWeak }) => !isWeak)
        : hits.slice(0, 3);
      const first = leading.map(({ page }) => page.path);
      const wanted = answers.replace('!', '').split(' ');
      const isAnswered = first.some(
        (path) => wanted.includes(path) || wanted.includes(path.replace(/\/$/, '')),
      );
      return isAnswered
        ? []
        : [
            `${query}: ${hits
              .slice(0, 3)
              .map(({ page }) => page.path)
              .join(', ')}`,
          ];
    });
    expect(missed).toEqual([]);
  });

  test(`every listed message finds its entry or its guide (${lang})`, () => {
    const search = createSearch(JSON.parse(textAt(`${root}search.json`)));
    const path = 'how-to/error-messages/';
    const entries = documentAt(root + path).querySelectorAll('[data-message]');
    expect(entries.length).toBeGreaterThan(100);
    const missed = entries.flatMap((entry) => {
      const guide = entry.querySelector('span[data-pagefind-ignore] a')?.getAttribute('href');
      const wanted = guide?.slice(root.length) ?? `${path}#${entry.id}`;
      return entry
        .querySelectorAll('dt')
        .flatMap(({ text }) => [text, `Mar 04 11:02:13 hv-north pvedaemon[812]: ${withOwnNames(text)}`])
        .filter((query) => {
          const [first] = search(query);
          return first?.page.path !== wanted || first.isWeak;
        });
    });
    expect(missed).toEqual([]);
  });

  test(`the search index has every ticket and no cause (${lang})`, async () => {
    const index = textAt(`${root}search.json`);
    for (const { summary, compiled } of await loadTickets(lang)) {
      expect(index).toContain(`drills/#${summary.id}`);
      for (const { label } of Object.values(compiled.texts.variants)) expect(index).not.toContain(label);
    }
  });
}
