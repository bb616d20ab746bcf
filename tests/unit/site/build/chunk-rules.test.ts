import { expect, test } from 'vitest';
import { assertNoCycle, type ChunkRule, chunkFinder } from '../../../../src/site/build/chunk-rules.ts';

/** Islands begin with a capital letter. */
const IMPORTS: Readonly<Record<string, readonly string[]>> = {
  Terminal: ['scene', 'os/paths'],
  Explorer: ['zfs/space'],
  runtime: ['scene', 'os/mounts', 'os/large', 'os/schema'],
  scene: [],
  'os/mounts': ['zfs/space'],
  'zfs/space': ['os/paths'],
  'os/paths': [],
  'os/large': [],
  'os/schema': ['/node_modules/zod'],
};
const MODULES = Object.keys(IMPORTS);
const from = ['runtime'];

/** The modules that each rule takes. */
function takenBy(...conditions: Omit<ChunkRule, 'chunk'>[]): string[][] {
  const rules = conditions.map((rule, index) => ({ ...rule, chunk: String(index) }));
  const chunkOf = chunkFinder(rules, {
    getModuleInfo: (id) => ({
      code: id === 'os/large' ? 'x'.repeat(2000) : `/** ${'x'.repeat(2000)} */`,
      isEntry: /^[A-Z]/.test(id),
      importedIds: IMPORTS[id] ?? [],
      importers: MODULES.filter((other) => IMPORTS[other]?.includes(id)),
    }),
  });
  return rules.map(({ chunk }) => MODULES.filter((id) => chunkOf(id) === chunk));
}

test('a rule takes the imports of an island, but not the island', () => {
  expect(takenBy({ from: ['Terminal'] })).toEqual([['scene', 'os/paths']]);
});

test('isLazy and onlyWith leave out what other islands import', () => {
  expect(takenBy({ from, isLazy: true }, { from, onlyWith: /scene/ })).toEqual([
    ['runtime', 'os/mounts', 'os/large', 'os/schema'],
    ['scene'],
  ]);
});

test('alsoFrom takes what two entry points import', () => {
  expect(takenBy({ from: ['Terminal'], alsoFrom: ['Explorer'] })).toEqual([['os/paths']]);
});

test('alsoFrom takes what one of its entry points imports too', () => {
  expect(takenBy({ from, alsoFrom: ['Explorer'] })).toEqual([['zfs/space', 'os/paths']]);
});

test('a folder rule leaves out a module that imports a later chunk', () => {
  expect(takenBy({ from, path: /^os/ }, { from, path: /^zfs/ })).toEqual([
    ['os/paths', 'os/large', 'os/schema'],
    ['zfs/space'],
  ]);
});

test('isTiny ignores comments, and leaves out a module that brings a package', () => {
  expect(takenBy({ from, path: /^os/, isTiny: true })).toEqual([['os/paths']]);
});

test('chunks that import each other fail the build', () => {
  const a = { fileName: 'a', imports: ['b'] };
  expect(() => assertNoCycle({ a, b: { fileName: 'b' } })).not.toThrow();
  expect(() => assertNoCycle({ a, b: { fileName: 'b', imports: ['a'] } })).toThrow('each other: a, b.');
});
