/** Changes a copy of the checkout, with the site and the caches of the archive's build, and builds it as `npm start` does. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { readSite, type SiteFiles, writeSite } from '#site/build/site-files.ts';
import { beginBuild } from '#tools/build/build-stamp.ts';
import { BUILD_CACHES, KEPT_CACHES } from '#tools/test/build-caches.ts';
import { collectPageErrors } from '../browser/support/page-errors.ts';
import { doLabStep, LAB, search } from './support/journeys.ts';
import { linksOf } from './support/links.ts';
import { fileOf, readArchive, test } from './support/servers.ts';

const COPY = 'build/rebuild';
const NOT_COPIED = /^(\.git|build|dist|docs|handout|node_modules|test-results|tests)$/;
const env = { ...process.env, LEGAL_NOTICE_URL: 'https://example.org/legal', PRIVACY_URL: '/privacy.html' };

/** `rmSync` takes several times as long for the files of `node_modules`. */
function removeCopy(): void {
  execFileSync('rm', ['-rf', COPY]);
}

function copyCheckout(site: SiteFiles): void {
  removeCopy();
  mkdirSync(COPY);
  for (const name of readdirSync('.').filter((one) => !NOT_COPIED.test(one)))
    cpSync(name, join(COPY, name), { recursive: true });
  execFileSync('cp', ['-al', 'node_modules', COPY]);
  // A build writes to its caches, so they must not be hard links.
  for (const cache of BUILD_CACHES) rmSync(join(COPY, cache), { recursive: true, force: true });
  cpSync(KEPT_CACHES, COPY, { recursive: true });
  writeSite(join(COPY, 'dist'), site);
  beginBuild(COPY, env)();
}

function edit(path: string, pattern: RegExp, replacement: string): void {
  const text = readFileSync(join(COPY, path), 'utf8');
  expect(text).toMatch(pattern);
  writeFileSync(join(COPY, path), text.replace(pattern, replacement));
}

const start = () =>
  execFileSync(process.execPath, ['tools/start/run.ts'], { cwd: COPY, env, encoding: 'utf8' });

/** The kinds of output that show each change. */
function changesInSite() {
  const site = [...readSite(join(COPY, 'dist'))];
  const has = (path: RegExp, text: string) =>
    site.some(
      ([name, file]) => path.test(name) && (name.endsWith('.bin') ? gunzipSync(file) : file).includes(text),
    );
  return {
    ruleInLab: has(/^labs\/lab-09\//, '"bootMs":41000'),
    ruleInDemo: has(/^en\/demo-steps\/.*start\.bin$/, '"bootMs":41000'),
    ruleInScript: has(/^_astro\/simulator[.-].*js$/, '=41e3'),
    lessonText: has(/^en\/clustering\/quorum\//, 'A reworded lesson'),
    lessonTextInSearch: has(/^en\/search.*json$/, 'A reworded lesson'),
    lessonTextOffline: has(/^offline\/en-/, 'A reworded lesson'),
    labText: has(/^en\/labs\/lab-09\//, 'A reworded lab'),
    interfaceText: has(/^_astro\/.*\.en\.js$/, 'A reworded widget'),
  };
}

/** A site's pages and the targets of its links, without the hashes in their names. */
function outlineOf(site: SiteFiles): string[] {
  const pages = [...site.keys()].filter((path) => path.endsWith('.html'));
  const targets = [...linksOf(site, 'http://localhost/').keys()];
  const withoutHash = (url: string) => url.replace(/(_astro\/.*)\.[\w-]{8}\./, '$1.');
  return [...new Set([...pages, ...targets.map(withoutHash)])].sort();
}

test.afterAll(removeCopy);

test('a changed simulator rule and changed texts reach dist/, which otherwise equals the packaged site', async ({
  page,
  serve,
}) => {
  const packaged = readArchive('site');
  copyCheckout(packaged);
  expect(start()).toContain('up to date');
  expect(Object.values(changesInSite())).not.toContain(true);

  edit('src/simulator/guests/subsystem.ts', /BOOT_MS = 40_000/, 'BOOT_MS = 41_000');
  edit('content/docs/en/clustering/quorum.mdx', /^## /m, 'A reworded lesson.\n\n## ');
  edit('labs/break-replication/en.yaml', /^title: .*/m, 'title: A reworded lab');
  edit('content/i18n/calculator.en.json', /"title": ".*"/, '"title": "A reworded widget"');
  const printed = start();

  expect(Object.entries(changesInSite()).filter(([, hasArrived]) => !hasArrived)).toEqual([]);
  expect(printed).toMatch(/1\/4 .*\n.*2\/4 .*\n.*3\/4 .*\n.*4\/4 /);
  expect(printed.trim().split('\n').length).toBeLessThan(10);
  expect(start()).toContain('up to date');

  const built = readSite(join(COPY, 'dist'));
  expect(outlineOf(built)).toEqual(outlineOf(packaged));
  const { origin } = await serve((path) => fileOf(built, path));
  const errors = collectPageErrors(page);
  await page.goto(origin);
  await expect(page.locator('[data-operator-link=legalNotice]')).toHaveAttribute(
    'href',
    env.LEGAL_NOTICE_URL,
  );
  await expect(page.locator('[data-operator-link=privacy]')).toHaveAttribute('href', env.PRIVACY_URL);
  await search(page);
  await page.goto(`${origin}/${LAB}`);
  await doLabStep(page);
  expect(errors).toEqual([]);
});
