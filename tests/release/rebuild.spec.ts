/** Changes a copy of the built checkout, with all its caches, and builds it as `npm start` does. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { readSite } from '../../src/site/build/site-files.ts';
import { beginBuild } from '../../tools/build/build-stamp.ts';
import { SUB_PATH_BUILD } from '../../tools/test/sub-path-build.ts';

const COPY = 'build/rebuild';
const NOT_COPIED = ['.git', 'build', 'dist', 'docs', 'handout', 'node_modules', 'test-results', 'tests'];
const CACHES = ['node_modules/.astro', 'node_modules/.vite'];
const env = { ...process.env, ...SUB_PATH_BUILD.env, BASE: SUB_PATH_BUILD.base };

/** `rmSync` takes several times as long for the files of `node_modules`. */
function removeCopy(): void {
  execFileSync('rm', ['-rf', COPY]);
}

function copyCheckout(): void {
  removeCopy();
  mkdirSync(COPY);
  for (const name of readdirSync('.').filter((one) => !NOT_COPIED.includes(one)))
    cpSync(name, join(COPY, name), { recursive: true });
  execFileSync('cp', ['-al', 'node_modules', COPY]);
  // A build writes to its caches, so they must not be hard links.
  for (const cache of CACHES.filter((one) => existsSync(one))) {
    rmSync(join(COPY, cache), { recursive: true });
    cpSync(cache, join(COPY, cache), { recursive: true });
  }
  cpSync(SUB_PATH_BUILD.folder, join(COPY, 'dist'), { recursive: true });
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
    ruleInScript: has(/^_astro\/simulator\..*js$/, '=41e3'),
    lessonText: has(/^en\/clustering\/quorum\//, 'A reworded lesson'),
    lessonTextInSearch: has(/^en\/search.*json$/, 'A reworded lesson'),
    lessonTextOffline: has(/^offline\/en-/, 'A reworded lesson'),
    labText: has(/^en\/labs\/lab-09\//, 'A reworded lab'),
    interfaceText: has(/^_astro\/.*\.en\.js$/, 'A reworded widget'),
  };
}

test.afterAll(removeCopy);

test('a changed simulator rule and changed texts reach dist/ @rebuild', () => {
  test.setTimeout(900_000);
  copyCheckout();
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
});
