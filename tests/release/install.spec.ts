/** Installs the package outside the checkout and runs it with the system's Node, not the one in `node_modules`. */

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { readSite } from '#site/build/site-files.ts';
import { USER_ENV as env } from '#tools/test/user-env.ts';
import manifest from '../../package.json' with { type: 'json' };
import { collectPageErrors } from '../browser/support/page-errors.ts';
import { docExample } from '../unit/support/doc-examples.ts';
import { LESSON, useLessonTerminal } from './support/journeys.ts';
import { portOf, test, waitForServer } from './support/servers.ts';

const run = (cwd: string, command: string, ...args: string[]) =>
  promisify(execFile)(command, args, { cwd, env, maxBuffer: 1e8 });
const quorate = (cwd: string, ...args: string[]) => run(cwd, 'npx', '--no', '--', 'quorate', ...args);

async function install(folder: string, source: string): Promise<string> {
  const project = join(folder, 'project');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  await run(project, 'npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', source);
  const files = [...readSite(join(project, 'node_modules')).values()];
  expect(files.reduce((sum, { length }) => sum + length, 0)).toBeLessThanOrEqual(40e6);
  expect((await quorate(project, '--version')).stdout.trim()).toBe(manifest.version);
  return project;
}

async function expectLesson(project: string, page: Page): Promise<void> {
  const port = String(portOf(3));
  const server = spawn('node_modules/.bin/quorate', ['--port', port], { cwd: project, env });
  const closed = once(server, 'close');
  try {
    const root = `http://127.0.0.1:${port}/`;
    await waitForServer(root);
    const complaints = collectPageErrors(page);
    await page.goto(root + LESSON.slice(0, -1));
    await expect(page).toHaveURL(root + LESSON);
    await useLessonTerminal(page);
    await expect(page.locator('[data-operator-link]')).toHaveCount(0);
    expect(complaints).toEqual([]);
    expect((await fetch(`${root}no-such-page/`)).status).toBe(404);
    await expect(quorate(project, '--port', port)).rejects.toThrow(
      `Port ${port} on 127.0.0.1 is already in use`,
    );
  } finally {
    server.kill();
    await closed;
  }
}

test('packed from a git URL and installed, it serves a lesson, exports the site, opens the shell and checks an exercise', async ({
  page,
  folder,
}) => {
  const project = await install(folder, resolve(`build/release/quorate-${manifest.version}.tgz`));
  await expectLesson(project, page);

  await quorate(project, 'export', 'my site', '--base', 'kurs', '--privacy', 'https://example.org/?a=1&b=2');
  const site = readSite(join(project, 'my site'));
  expect([...site.keys()].filter((path) => path.endsWith('.html'))).toEqual(
    [...readSite('build/release/kurs').keys()].filter((path) => path.endsWith('.html')),
  );
  expect(
    [...site].filter(([, content]) => content.includes('base-placeholder')).map(([path]) => path),
  ).toEqual([]);
  expect(String(site.get('index.html'))).toContain('href="/kurs/_astro/');
  expect(String(site.get('index.html'))).toContain('href="https://example.org/?a=1&#38;b=2"');
  await expect(quorate(project, 'export', 'my site')).rejects.toThrow('is not empty');
  expect(readFileSync(join(project, 'my site/index.html'))).toEqual(site.get('index.html'));

  const script = join(folder, 'script.txt');
  writeFileSync(
    script,
    'PMX1# ceph osd tree\n@ fault power-off PMX2\n@ advance 60s\nPMX1# pvecm status\nPMX1# ceph -s\nPMX1# pveum user list\n',
  );
  const args = ['--lab', 'lose-ceph-nodes', '--script', script];
  const { stdout } = await quorate(project, 'shell', ...args);
  expect(stdout).toMatch(/Total votes: +2/);
  expect(stdout).toBe((await run('.', process.execPath, 'src/cli/shell/run.ts', ...args)).stdout);

  const shell = quorate(project, 'shell');
  shell.child.stdin?.end('pveversion\n:quit\n');
  expect((await shell).stdout).toContain('pve-manager/');

  const example = docExample('docs/authoring/exercises.md', 'keep-running.exercise.yaml');
  writeFileSync(join(project, 'good.yaml'), example);
  writeFileSync(join(project, 'bad.yaml'), example.replace('guest-runs', 'guest-run'));
  expect((await quorate(project, 'exercise', 'check', 'good.yaml')).stdout).toBe('good.yaml: OK\n');
  await expect(quorate(project, 'exercise', 'check', 'bad.yaml')).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^bad\.yaml:\d+: step 'start': Unknown check 'guest-run'/m),
  });
});
