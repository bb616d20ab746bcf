/** Verifies that the layer check can fail, using small source trees with one forbidden import each. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { cruise } from 'dependency-cruiser';
import { afterEach, expect, test } from 'vitest';
import rules, { COURSE_FOLDERS } from '../../../tools/check/layers.mjs';

const folders: string[] = [];
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

async function violatedRules(files: Record<string, string>): Promise<string[]> {
  const baseDir = mkdtempSync(path.join(tmpdir(), 'layers-'));
  folders.push(baseDir);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(baseDir, name)), { recursive: true });
    writeFileSync(path.join(baseDir, name), text);
  }
  const { options, ...ruleSet } = rules;
  const { tsConfig: _, ...rest } = options ?? {};
  const result = await cruise([...new Set(Object.keys(files).map((name) => name.split('/')[0]))], {
    ...rest,
    baseDir,
    ruleSet,
    validate: true,
  });
  if (typeof result.output === 'string') throw new Error(result.output);
  return result.output.summary.violations.map((violation) => violation.rule.name);
}

const leaf = 'export const x = 1;\n';

test('an import from a lower layer is allowed', async () => {
  expect(
    await violatedRules({
      'src/shell/a.ts': "export { x } from '../simulator/cluster.ts';\n",
      'src/simulator/cluster.ts': leaf,
    }),
  ).toEqual([]);
});

test('a subsystem that imports a higher one is reported', async () => {
  expect(
    await violatedRules({
      'src/simulator/quorum/a.ts': "export { x } from '../pmxcfs/b.ts';\n",
      'src/simulator/pmxcfs/b.ts': leaf,
    }),
  ).toEqual(['upward-import-from-quorum']);
});

test('the zfs subsystem may import os, but not quorum', async () => {
  const zfs = (subsystem: string) => ({
    'src/simulator/zfs/a.ts': `export { x } from '../${subsystem}/b.ts';\n`,
    [`src/simulator/${subsystem}/b.ts`]: leaf,
  });
  expect(await violatedRules(zfs('os'))).toEqual([]);
  expect(await violatedRules(zfs('quorum'))).toEqual(['upward-import-from-zfs']);
});

test('a type-only import from a higher layer is reported too', async () => {
  expect(
    await violatedRules({
      'src/simulator/kernel/a.ts': "import type { X } from '../../widgets/b.ts';\nexport type Y = X;\n",
      'src/widgets/b.ts': 'export type X = 1;\n',
    }),
  ).toEqual(['upward-import-from-kernel']);
});

test('an import cycle is reported', async () => {
  const found = await violatedRules({
    'src/shell/a.ts': "export { y as x } from './b.ts';\n",
    'src/shell/b.ts': "export { x as y } from './a.ts';\n",
  });
  expect(new Set(found)).toEqual(new Set(['cycle']));
});

test('an unresolved import is reported', async () => {
  expect(await violatedRules({ 'src/shell/a.ts': "export { x } from './gone.ts';\n" })).toEqual([
    'not-found',
  ]);
});

const checkImport = (from: string, to: string) =>
  violatedRules({
    [from]: `export { x } from './${path.posix.relative(path.posix.dirname(from), to)}';\n`,
    [to]: leaf,
  });

const GROUPS = ['ui', 'workbench', 'study', 'explorables', 'activities'];

test.each(GROUPS.slice(1).map((upper, at) => [upper, GROUPS[at]]))(
  'the widgets of %s may import %s, but not the other way round',
  async (upper, lower) => {
    const [high, low] = [upper, lower].map((group) => `src/widgets/${group}/a.ts`);
    expect(await checkImport(high, low)).toEqual([]);
    expect(await checkImport(low, high)).toEqual([`upward-import-from-${lower}`]);
  },
);

test.each([
  ['labs/a/checks.ts', ['exercises-import-only-authoring']],
  ['src/cli/a.ts', ['upward-import-from-cli']],
  ['src/my-cluster/a.ts', ['upward-import-from-my-cluster']],
  ['src/site/a.ts', []],
  ['tools/a.ts', []],
  ['src/compat/labs/lab.ts', []],
  ['src/course/exam/a.ts', ['upward-import-from-exam']],
  ['src/widgets/activities/a.ts', ['upward-import-from-activities']],
  ['src/presenter/a.ts', ['upward-import-from-presenter']],
])('an import of src/compat from %s breaks %j', async (from, rules) => {
  expect(await checkImport(from, 'src/compat/b.ts')).toEqual(rules);
});

test('src/compat may import any part', async () => {
  expect(await checkImport('src/compat/a.ts', 'src/site/b.ts')).toEqual([]);
});

test.each(['src/widgets', 'src/course'])(
  'no two folders of %s import each other, unless one contains the other',
  (root) => {
    const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) =>
      /\.tsx?$/.test(name),
    );
    const edges = files.flatMap((file) => {
      const from = path.dirname(file);
      const imports = readFileSync(`${root}/${file}`, 'utf8').matchAll(/(?:from |import )'(\.[^']+)'/g);
      return [...imports].map(([, target]) => [from, path.dirname(path.join(from, target))]);
    });
    const contains = (outer: string, inner: string) =>
      `${inner}${path.sep}`.startsWith(`${outer}${path.sep}`);
    const names = new Set(edges.map((edge) => edge.join(' → ')));
    const mutual = edges.filter(
      ([from, to]) => !contains(from, to) && !contains(to, from) && names.has(`${to} → ${from}`),
    );
    expect([...new Set(mutual.map((edge) => edge.join(' → ')))]).toEqual([]);
  },
);

test.each(COURSE_FOLDERS.slice(1).map((upper, index) => [upper, COURSE_FOLDERS[index]]))(
  'course/%s may import course/%s, but not the other way round',
  async (upper, lower) => {
    const [high, low] = [upper, lower].map((folder) => `src/course/${folder}/a.ts`);
    expect(await checkImport(high, low)).toEqual([]);
    expect(await checkImport(low, high)).toEqual([`upward-import-from-${lower}`]);
  },
);

test.each(['src/course/loose.ts', 'src/course/new/a.ts'])(
  'reports %s, which has no place in the order',
  async (from) => {
    expect(await checkImport(from, 'src/course/base/a.ts')).toEqual(['unlisted-course-folder']);
  },
);

test.each(['labs/a', 'labs/drills/a', 'labs/how-to/a'])(
  '%s imports only the public interface and its own files',
  async (folder) => {
    for (const allowed of ['src/authoring.ts', `${folder}/rack.ts`])
      expect(await checkImport(`${folder}/checks.ts`, allowed)).toEqual([]);
    for (const from of ['checks.ts', 'rack.ts'])
      for (const internal of ['src/simulator/cluster.ts', 'src/i18n/language.ts', 'labs/b/checks.ts'])
        expect(await checkImport(`${folder}/${from}`, internal)).toEqual(['exercises-import-only-authoring']);
  },
);

test.each([
  ['src/shell/a.ts', ['deprecated-alias']],
  ['src/compat/a.ts', ['deprecated-alias']],
  ['labs/a/lab.ts', []],
  ['labs/drills/a.ts', []],
])('an import of an alias from %s breaks %j', async (from, rules) => {
  expect(await checkImport(from, 'src/shell/immediate.ts')).toEqual(rules);
});
