/** `npm test -- changed` follows references that it finds by their form. These tests notice when a form changes. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { starlightOptions } from '../../../../src/site/build/starlight-options.ts';
import { isPage, reachInSite } from '../../../../tools/test/changed/pages.ts';
import { readProject } from '../../../../tools/test/changed/project.ts';
import { select } from '../../../../tools/test/changed/select.ts';
import { EVERY_PAGE, VISITS_FILE } from '../../../../tools/test/changed/visits.ts';

const paths = globSync(['{src,labs,content,tools}/**', 'tests/{unit,browser,release}/**', '*.{ts,mjs}'])
  .filter((path) => statSync(path).isFile())
  .map((path) => path.replaceAll('\\', '/'));
const project = readProject(new Map(paths.map((path) => [path, readFileSync(path, 'utf8')])));

function changeOf(path: string) {
  const before = project.files.get(path);
  expect(before, path).toBeDefined();
  return { path, before, after: `${before}\nchange();` };
}

const pagesOf = (path: string) => [...reachInSite([changeOf(path)], project).keys()].filter(isPage);

it("the layout's components and style sheets reach every page, and the hero the landing page", () => {
  const { components: { Hero, ...components } = {}, customCss = [], routeMiddleware } = starlightOptions();
  const layout = [...Object.values(components), ...customCss, routeMiddleware].map(posix.normalize);
  expect(layout.filter((path) => !pagesOf(path).includes(EVERY_PAGE))).toEqual([]);
  expect(pagesOf(posix.normalize(Hero))).toEqual(['/']);
});

it("the guides' page script reaches every guide, but not every page", () => {
  const guides = globSync('how-to/*', { cwd: 'labs' }).filter((folder) => !folder.includes('.'));
  const pages = pagesOf('src/site/how-to/page/index.ts');
  expect(pages).toEqual(expect.arrayContaining(guides.map((folder) => `/${folder.replace('\\', '/')}/`)));
  expect(pages).not.toContain(EVERY_PAGE);
});

it('the list of visits, which test runs write, reaches no browser test', () => {
  expect(select([changeOf(VISITS_FILE)], project).browserTests.size).toBe(0);
});

it('every data file, component and figure reaches a page', () => {
  const shown = /^content\/(?!docs|words)|^src\/site\/components\/|Figures\.tsx$|^src\/widgets\/worker\.ts$/;
  expect(paths.filter((path) => shown.test(path) && pagesOf(path).length === 0)).toEqual([]);
});

it('every style sheet that is in use reaches a page', () => {
  const isInUse = (path) =>
    /^src\/(?!compat).*\.css$/.test(path) && !/@deprecated/.test(project.files.get(path));
  expect(paths.filter((path) => isInUse(path) && pagesOf(path).length === 0)).toEqual([]);
});

it.each(['labs/how-to/unlock-guest/exercise.yaml', 'content/docs/en/how-to/unlock-guest.mdx'])(
  "%s reaches its own row of the matrix and its own pages, but not the simulator's sweeps",
  (path) => {
    const { unitTests, exercises } = select([changeOf(path)], project);
    expect(exercises).toEqual(['how-to/unlock-guest']);
    expect(unitTests.has('tests/unit/labs/how-to-matrix.slow.test.ts')).toBe(true);
    expect([...unitTests.keys()].filter((file) => file.startsWith('tests/unit/simulator/'))).toEqual([]);
    expect(pagesOf(path).sort()).toEqual(['/how-to/unlock-guest/', '/labs/unlock-guest/']);
  },
);
