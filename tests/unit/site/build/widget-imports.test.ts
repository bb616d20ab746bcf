import { resolve } from 'node:path';
import { rolldown } from 'rolldown';
import { expect, it } from 'vitest';
import { widgetImports, withDirectImports } from '#site/build/widget-imports.ts';

const FILE = resolve('src/widgets/explorables/Sample.ts');

/** Bundles a widget, and lists every module of its import graph, style sheets included. */
async function bundle(imports: string) {
  const graph: string[] = [];
  const sample = {
    name: 'sample',
    resolveId: (id: string) => (id === FILE ? id : null),
    load: (id: string) => (id === FILE ? `${imports}\nexport default [Slider, count];` : null),
    moduleParsed: ({ id }: { id: string }) => void graph.push(id),
  };
  const plugins = [sample, widgetImports()];
  const build = await rolldown({
    input: FILE,
    external: /^preact/,
    moduleTypes: { '.css': 'empty' },
    plugins,
  });
  const { output } = await build.generate();
  return { graph: graph.sort(), code: output[0].code };
}

it('a widget gets the same modules and code through the entry module as by direct imports', async () => {
  const direct = await bundle(`import { whole as count } from '../ui/controls/link-fields.ts';
    import { Slider } from '../ui/controls/Slider.tsx';`);
  expect(direct.graph.join()).toContain('.css');
  expect(
    await bundle(`import {\n  type Lang,\n  Slider,\n  whole as count,\n} from '../authoring.ts';`),
  ).toEqual(direct);
});

it('a figure gets only the parts of the cast that it names', () => {
  const code = withDirectImports("import { Disk, type Slider } from '../figures/authoring.ts';", FILE);
  expect(code).toMatch(/^import \{ Disk as Disk \} from "[^"]+\/drawings\/cast\/Disk\.tsx";$/);
});

it('follows a name that the entry module changes, also under the path of its layer', () => {
  const code = withDirectImports("import { SvgDisk as Drive } from '#widgets/authoring.ts';", FILE);
  expect(code).toMatch(/^import \{ Disk as Drive \} from "[^"]+\/drawings\/cast\/Disk\.tsx";$/);
});

it('gives an exercise only the facts that it names, and the client only its icons', () => {
  expect(withDirectImports("import { votes } from '../../authoring.ts';", FILE)).toContain(
    '"./../../course/exercise/facts/cluster.ts"',
  );
  const icon = "import { X as Close } from 'lucide-preact';";
  expect(withDirectImports(icon, FILE)).toBe(icon);
  expect(withDirectImports(icon, FILE, true)).toMatch(
    /^import \{ default as Close \} from "[^"]+\/icons\/x\.mjs";$/,
  );
});

it('leaves an unknown name to the bundler', () => {
  expect(withDirectImports("import { Nothing } from '../authoring.ts';", FILE)).toContain(
    '"../authoring.ts"',
  );
});
