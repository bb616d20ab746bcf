import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { figureComponentsPlugin } from '../../../../src/site/build/figure-components.ts';
import { lessonImports } from '../../../../src/site/build/lesson-imports.ts';

const { resolveId, load } = figureComponentsPlugin();
const IMPORTER = resolve('src/site/components/Own.astro');

it('serves a component under its released path, with the island and the anchor of its topic', () => {
  const id = resolveId.handler('../figures/LimitFigure.astro', IMPORTER);
  expect(resolve(id)).toBe(resolve('src/site/figures/LimitFigure.astro'));
  const source = load.handler(id);
  expect(source).toContain("import Player, { FIGURES } from '../../widgets/figures/pool/LimitFigures.tsx';");
  expect(source).toMatch(/<FigureView topic="limit".*<Player client:visible/s);
});

it.each(['../figures/QuorumFigure.astro', '../figures/UnknownFigure.astro', './LimitFigure.astro'])(
  'leaves %s to the bundler',
  (source) => expect(resolveId.handler(source, IMPORTER)).toBeUndefined(),
);

it.each(['', "import PoolFigure from '../../../src/site/figures/PoolFigure.astro';\n\n"])(
  'a lesson that begins with %j gets the component',
  (head) => {
    const { code } = lessonImports().transform.handler(`${head}<PoolFigure view="mirror" />`);
    const [, path] = /^import PoolFigure from ['"](.*)['"]/m.exec(code);
    expect(load.handler(resolveId.handler(path, IMPORTER))).toContain('pool/PoolFigures.tsx');
  },
);
