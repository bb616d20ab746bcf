/** Declarations and the wrappers that follow from them, in a small project of their own. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { FAMILY_IDS, TOUR_FAMILIES } from '#course/quiz/pictures/family.ts';
import { readWidgets } from '#site/build/declarations.ts';
import { generatedModulesPlugin } from '#site/build/generated-modules.ts';
import { lessonImports } from '#site/build/lesson-imports.ts';
import { wrappers } from '#site/build/wrappers.ts';
import { islandProps } from '#site/islands/island-props.ts';
import { docExample } from '../../support/doc-examples.ts';

const FOLDER = 'src/widgets/explorables/availability/redundancy';
const { resolveId, load } = generatedModulesPlugin(wrappers);
const sourceOf = (path, importer = resolve('content/docs/page.mdx')) => {
  const id = resolveId.handler(path, importer);
  return id && load.handler.call({ addWatchFile() {} }, id).code;
};

/** Makes a project with the manual's component, this declaration and some further files the working folder. */
function declare(yaml, others = {}) {
  const [before, root] = [process.cwd(), mkdtempSync(join(tmpdir(), 'widgets-'))];
  const files = { [`${FOLDER}/widget.yaml`]: yaml, [`${FOLDER}/Redundancy.tsx`]: '', ...others };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  process.chdir(root);
  onTestFinished(() => {
    process.chdir(before);
    rmSync(root, { recursive: true });
  });
}

const VALID = 'Redundancy:\n  component: Redundancy.tsx\n  start: visible\n';

it('the declaration in the manual gives its tag a wrapper', () => {
  declare(docExample('docs/code/widgets.md', `${FOLDER}/widget.yaml`));
  const source = sourceOf(resolve('src/site/components/Redundancy.astro'));
  expect(source).toContain(`${FOLDER}/Redundancy.tsx";`);
  expect(source).toContain('client:visible');
  expect(source).toMatch(/if \(!Island0\) throw .*<Redundancy> needs the export 'default'/);
});

it('reads a declaration that Windows has saved', () => {
  declare(`\ufeff${VALID.replaceAll('\n', '\r\n')}`);
  expect(readWidgets()).toMatchObject([{ tag: 'Redundancy', component: `${FOLDER}/Redundancy.tsx` }]);
});

it.each([
  [VALID.replace('Redundancy.tsx', 'Redundant.tsx'), /widget\.yaml.*There is no file \S+\/Redundant\.tsx/s],
  [`${VALID}  preloads: [gone.ts]`, /no file \S+gone\.ts.*preloads/s],
  [`${VALID}  lazy: { more: [gone.ts] }`, /no file \S+gone\.ts.*lazy\.more/s],
  [`${VALID}  props: Redundancy.tsx`, /Name the export too/],
  [`${VALID}  embeddable: true`, /Unrecognized key: "embeddable"/],
  [`${VALID}  extends: Nothing`, /extends Nothing, which no widget\.yaml declares/],
  [VALID.replace('visible', 'soon'), /"load"\|"visible"\|"reached"/],
  [VALID.replace('  start: visible\n', ''), /either `start` or `wrapper`/],
  [VALID.replace('Redundancy:', 'redundancy:'), /begins with a capital letter/],
])('refuses %j', (yaml, message) => {
  declare(yaml);
  expect(readWidgets).toThrow(message);
});

it.each([
  ['src/site/components/Redundancy.astro', ''],
  ['src/widgets/other/widget.yaml', VALID.replace('Redundancy.tsx', `${FOLDER}/Redundancy.tsx`)],
])('refuses a tag that %s defines too', (file, text) => {
  declare(VALID, { [file]: text });
  expect(() => sourceOf(resolve('src/site/components/Other.astro'))).toThrow('both define <Redundancy>');
});

it('a figure has a wrapper with the anchor of its topic, which a lesson or a component can import', () => {
  const { code } = lessonImports().transform.handler('<DualNodeFigure view="finished" />');
  const source = sourceOf(/^import DualNodeFigure from '(.*)'/m.exec(code)[1]);
  expect(source).toMatch(/dual-node\/DualNodeFigures\.tsx.*<FigureView topic="dual-node"/s);
  expect(sourceOf('../figures/DualNodeFigure.astro', resolve('src/site/components/Own.astro'))).toBe(source);
});

it.each(['Terminal', 'Unknown'])('leaves %s.astro to the bundler', (name) => {
  expect(sourceOf(resolve(`src/site/components/${name}.astro`))).toBeUndefined();
});

it('the id of a virtual module resolves to itself', () => {
  const { handler } = generatedModulesPlugin({ ids: /virtual:/, source: () => '' }).resolveId;
  expect(handler(handler('virtual:list'))).toBe('\0virtual:list');
});

it('an island gets its language, the first preset and its prepared props, and no unknown preset', async () => {
  const declared = { tag: 'Votes', presets: { few: 1, many: 7 }, prepare: async (lang) => ({ table: lang }) };
  const propsOf = (props) => islandProps({ props, locals: { starlightRoute: { lang: 'en' } } }, declared);
  expect(await propsOf({ id: 'a' })).toEqual({ id: 'a', preset: 'few', lang: 'en', table: 'en' });
  await expect(propsOf({ preset: 'all' })).rejects.toThrow(
    '<Votes> has no preset "all". Use one of: few, many.',
  );
});

it('the practice page declares the drawing of every family, and the files of the first round', () => {
  const { 'first-round': first, ...families } = readWidgets().find(({ tag }) => tag === 'Practice').lazy;
  expect(Object.keys(families).toSorted()).toEqual(FAMILY_IDS.toSorted());
  expect(first).toEqual([
    ...families[TOUR_FAMILIES[0]],
    ...TOUR_FAMILIES.map((id) => `/questions/${id}.json`),
  ]);
});
