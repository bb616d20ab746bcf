import { renameSync, rmSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { beginBuild, isBuildCurrent } from '#tools/build/build-stamp.ts';
import { tempProject } from '../support/temp-project.ts';

const FILES = [
  'content/docs/a.mdx',
  'src/a.ts',
  'labs/a/exercise.yaml',
  'public/a.svg',
  'tools/a.ts',
  'astro.config.mjs',
  'package-lock.json',
  'node_modules/.package-lock.json',
  '.env',
  'dist/index.html',
];

const unbuilt = () => tempProject(Object.fromEntries(FILES.map((path) => [path, 'old'])));

function built() {
  const project = unbuilt();
  beginBuild(project.root, {})();
  expect(isBuildCurrent(project.root, {})).toBe(true);
  return project;
}

it('reuses a build after changes that cannot affect it', () => {
  const { root, write } = built();
  for (const path of ['README.md', 'docs/a.md', 'tests/a.ts', 'start.log']) write(path, 'new');
  utimesSync(join(root, 'src/a.ts'), 1, 1);
  expect(isBuildCurrent(root, { BASE: '', NODE_ENV: 'production', TERM: 'dumb' })).toBe(true);
});

it.each([...FILES, 'content/docs/added.mdx'])('builds again after %s is written', (path) => {
  const { root, write } = built();
  write(path, 'new');
  expect(isBuildCurrent(root, {})).toBe(false);
});

it.each([...FILES, 'dist', 'build'])('builds again after %s is deleted', (path) => {
  const { root } = built();
  rmSync(join(root, path), { recursive: true });
  expect(isBuildCurrent(root, {})).toBe(false);
});

it('builds again after a file is renamed', () => {
  const { root } = built();
  renameSync(join(root, 'src/a.ts'), join(root, 'src/b.ts'));
  expect(isBuildCurrent(root, {})).toBe(false);
});

it.each(['BASE', 'SITE', 'LEGAL_NOTICE_URL', 'PRIVACY_URL', 'NODE_ENV'])(
  'builds again with another %s',
  (name) => {
    expect(isBuildCurrent(built().root, { [name]: '/other/' })).toBe(false);
  },
);

it('does not reuse an interrupted build', () => {
  const { root } = unbuilt();
  beginBuild(root, {});
  expect(isBuildCurrent(root, {})).toBe(false);
});

it.each(['old', 'new'])('does not reuse a build during which a source changed, for the %s source', (text) => {
  const { root, write } = unbuilt();
  const finish = beginBuild(root, {});
  write('src/a.ts', 'new');
  finish();
  write('src/a.ts', text);
  expect(isBuildCurrent(root, {})).toBe(false);
});
