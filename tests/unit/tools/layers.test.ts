/**
 * Verifies that the layer check can fail. A run of dependency-cruiser takes most of a second however small the tree is,
 * so each case adds its import to one tree while the tests are collected.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { cruise, type IViolation } from 'dependency-cruiser';
import { beforeAll, expect, test } from 'vitest';
import rules, { COURSE_FOLDERS } from '#tools/check/layers.mjs';

const MISSING = './gone.ts';
const tree = new Map<string, string>();
let checked: ReadonlySet<string>;
let violations: readonly IViolation[];

beforeAll(async () => {
  const baseDir = mkdtempSync(path.join(tmpdir(), 'layers-'));
  try {
    for (const [name, text] of tree) {
      mkdirSync(path.dirname(path.join(baseDir, name)), { recursive: true });
      writeFileSync(path.join(baseDir, name), text);
    }
    const { options, ...ruleSet } = rules;
    const { tsConfig: _, ...rest } = options ?? {};
    const { output } = await cruise(readdirSync(baseDir), { ...rest, baseDir, ruleSet, validate: true });
    if (typeof output === 'string') throw new Error(output);
    checked = new Set(
      output.modules.flatMap(({ source, dependencies }) =>
        dependencies.map((to) => `${source} ${to.resolved}`),
      ),
    );
    violations = output.summary.violations;
  } finally {
    rmSync(baseDir, { recursive: true });
  }
});

/**
 * Adds an import to the tree, and returns a function that tells a test which rules it breaks. Most cases import a
 * `b.ts` from an `a.ts`, so that together they form no cycle.
 */
function addImport(from: string, to: string, statement = 'export *'): () => string[] {
  const specifier = to === MISSING ? to : `./${path.posix.relative(path.posix.dirname(from), to)}`;
  tree.set(from, `${tree.get(from) ?? ''}${statement} from '${specifier}';\n`);
  if (to !== MISSING && !tree.has(to)) tree.set(to, 'export const x = 1;\n');
  return () => {
    expect(checked).toContain(`${from} ${to}`);
    return violations.filter((one) => one.from === from && one.to === to).map(({ rule }) => rule.name);
  };
}

type Case = readonly [from: string, to: string, broken: readonly string[], statement?: string];

function testImports(name: string, ...cases: readonly Case[]): void {
  const added = cases.map(([from, to, broken, statement]) => ({
    label: `${from} → ${to}`,
    brokenRules: addImport(from, to, statement),
    broken,
  }));
  test(name, () => {
    for (const { label, brokenRules, broken } of added) expect(brokenRules(), label).toEqual(broken);
  });
}

/** Tests that each folder may import the one before it, but not the other way round. */
function testOrder(
  parent: string,
  folders: readonly string[],
  name: (upper: string, lower: string) => string,
) {
  for (const [index, upper] of folders.slice(1).entries()) {
    const lower = folders[index];
    testImports(
      `${name(upper, lower)}, but not the other way round`,
      [`${parent}/${upper}/a.ts`, `${parent}/${lower}/b.ts`, []],
      [`${parent}/${lower}/a.ts`, `${parent}/${upper}/b.ts`, [`upward-import-from-${lower}`]],
    );
  }
}

testImports('an import from a lower layer is allowed', ['src/shell/a.ts', 'src/simulator/cluster.ts', []]);

testImports(
  'the shell may not import interface texts, of which a page has only its own language',
  ['src/shell/a.ts', 'content/i18n/notes.de.json', ['upward-import-from-shell']],
  ['src/widgets/ui/a.ts', 'content/i18n/notes.de.json', []],
);

testImports('a subsystem that imports a higher one is reported', [
  'src/simulator/quorum/a.ts',
  'src/simulator/pmxcfs/b.ts',
  ['upward-import-from-quorum'],
]);

testImports(
  'the zfs subsystem may import os, but not quorum',
  ['src/simulator/zfs/a.ts', 'src/simulator/os/b.ts', []],
  ['src/simulator/zfs/a.ts', 'src/simulator/quorum/b.ts', ['upward-import-from-zfs']],
);

testImports('a type-only import from a higher layer is reported too', [
  'src/simulator/kernel/a.ts',
  'src/widgets/b.ts',
  ['upward-import-from-kernel'],
  'import type { X }',
]);

const cycle = [addImport('src/shell/c.ts', 'src/shell/d.ts'), addImport('src/shell/d.ts', 'src/shell/c.ts')];

test('an import cycle is reported', () => {
  expect(new Set(cycle.flatMap((brokenRules) => brokenRules()))).toEqual(new Set(['cycle']));
});

testImports('an unresolved import is reported', ['src/shell/a.ts', MISSING, ['not-found']]);

testOrder(
  'src/widgets',
  ['ui', 'workbench', 'study', 'explorables', 'activities'],
  (upper, lower) => `the widgets of ${upper} may import ${lower}`,
);

testImports(
  'the public interface for widgets lies between ui and the other widgets',
  ['src/widgets/explorables/a.ts', 'src/widgets/authoring.ts', []],
  ['src/widgets/explorables/a.ts', 'src/widgets/ui/b.ts', ['explorables-import-authoring']],
  ['src/widgets/explorables/a.ts', 'src/i18n/b.ts', ['explorables-import-authoring']],
  ['src/widgets/explorables/widget.ts', 'src/i18n/b.ts', []],
  ['src/widgets/authoring.ts', 'src/widgets/ui/b.ts', []],
  ['src/widgets/ui/a.ts', 'src/widgets/authoring.ts', ['upward-import-from-ui']],
  ['src/widgets/authoring.ts', 'src/widgets/workbench/b.ts', ['upward-import-from-widget-authoring']],
);

testImports(
  'a figure takes the cast and the player from the public interface for figures',
  ['src/widgets/figures/power/a.ts', 'src/widgets/figures/authoring.ts', []],
  ['src/widgets/figures/authoring.ts', 'src/widgets/ui/drawings/cast/b.ts', []],
  ['src/widgets/figures/power/a.ts', 'src/widgets/ui/drawings/cast/b.ts', ['figures-import-authoring']],
  ['src/widgets/figures/power/a.ts', 'src/widgets/ui/live-figure/b.ts', ['figures-import-authoring']],
);

test.each(['src/widgets', 'src/course'])(
  'no two folders of %s import each other, unless one contains the other',
  (root) => {
    const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) =>
      /\.tsx?$/.test(name),
    );
    const edges = files.flatMap((file) => {
      const from = path.dirname(file);
      const imports = readFileSync(`${root}/${file}`, 'utf8').matchAll(/(?:from |import )'([.#][^']+)'/g);
      const below = (target: string) =>
        target.startsWith('#') ? path.relative(root, target.replace('#', 'src/')) : path.join(from, target);
      return [...imports].map(([, target]) => [from, path.dirname(below(target))]);
    });
    const contains = (outer: string, inner: string) =>
      outer === '.' || `${inner}${path.sep}`.startsWith(`${outer}${path.sep}`);
    const names = new Set(edges.map((edge) => edge.join(' → ')));
    const mutual = edges.filter(
      ([from, to]) => !contains(from, to) && !contains(to, from) && names.has(`${to} → ${from}`),
    );
    expect([...new Set(mutual.map((edge) => edge.join(' → ')))]).toEqual([]);
  },
);

testOrder('src/course', COURSE_FOLDERS, (upper, lower) => `course/${upper} may import course/${lower}`);

for (const from of ['src/course/loose.ts', 'src/course/new/a.ts'])
  testImports(`reports ${from}, which has no place in the order`, [
    from,
    'src/course/base/b.ts',
    ['unlisted-course-folder'],
  ]);

for (const folder of ['labs/a', 'labs/drills/a', 'labs/how-to/a'])
  testImports(
    `${folder} imports only the public interface and its own files`,
    ...['src/authoring.ts', `${folder}/rack.ts`].map((allowed): Case => [`${folder}/checks.ts`, allowed, []]),
    ...['checks.ts', 'rack.ts'].flatMap((from) =>
      ['src/simulator/cluster.ts', 'src/i18n/language.ts', 'labs/b/checks.ts'].map(
        (internal): Case => [`${folder}/${from}`, internal, ['exercises-import-only-authoring']],
      ),
    ),
  );
