/** `TEST_SEED` reaches every property test. */
import { globSync, readFileSync } from 'node:fs';
import { parseSync, Visitor } from 'rolldown/utils';
import { describe, expect, it } from 'vitest';
import { parseSeed, testSeed, testSeeds } from '../../seed.ts';

describe('TEST_SEED', () => {
  it.each([
    [undefined, 1],
    ['', 1],
    ['0', 0],
    ['7', 7],
    ['-1234567890', -1234567890],
  ])('%j is read as %i', (text, seed) => {
    expect(parseSeed(text)).toBe(seed);
  });

  it.each(['seven', '1.5', '1e3', '0x10', ' ', '7,8', '9'.repeat(20)])('%j is refused', (text) => {
    expect(() => parseSeed(text)).toThrow(`TEST_SEED must be an integer, such as 7, but is '${text}'.`);
  });

  it('leaves a test its own seeds by default, and otherwise gives it new ones', () => {
    expect([testSeed(7, 1), testSeeds(3, 1, 1)]).toEqual([7, [1, 2, 3]]);
    expect([testSeed(7, 7), testSeeds(3, 1, 2)]).toEqual([13, [4, 5, 6]]);
  });

  it.each([0, -5, 2 ** 40])('%i gives seeds that a World accepts', (seed) => {
    expect(testSeeds(1000, 1, seed).filter((one) => one <= 1000 || one >= 2 ** 31)).toEqual([]);
  });
});

const RUNNER = /^(fc\.)?(assert|check|sample|statistics|configureGlobal)$/;

/** The lines on which a call of fast-check gets a constant seed, whether in place or through constants of the file. */
function literalSeeds(source: string, file = 'example.ts'): number[] {
  const constants = new Map();
  const options = [];
  new Visitor({
    VariableDeclarator: ({ id, init }) => constants.set(id.name, init),
    CallExpression({ callee, arguments: given }) {
      if (RUNNER.test(source.slice(callee.start, callee.end))) options.push(...given);
    },
  }).visit(parseSync(file, source).program);
  const resolve = (node) => {
    const value = node?.type === 'Identifier' ? constants.get(node.name) : node?.expression;
    return typeof value === 'object' && value ? resolve(value) : node;
  };
  const isConstant = (node): boolean => {
    const { type, argument, left, right } = resolve(node);
    if (type === 'UnaryExpression') return isConstant(argument);
    return type === 'BinaryExpression' ? isConstant(left) && isConstant(right) : type === 'Literal';
  };
  const seedsIn = (node) =>
    (resolve(node).properties ?? []).flatMap((one) => {
      if (one.type === 'SpreadElement') return seedsIn(one.argument);
      return (one.key.name ?? one.key.value) === 'seed' && isConstant(one.value) ? [one] : [];
    });
  return options.flatMap(seedsIn).map(({ start }) => source.slice(0, start).split('\n').length);
}

describe('a literal seed', () => {
  it.each([
    ['fc.assert(property, { numRuns: 5, seed: 4 });', [1]],
    ['fc.check(property, { seed: -4 * 2 });', [1]],
    ['const seed = 20_261_127;\nfc.sample(cases, { seed });', [2]],
    ['const OPTIONS = { seed: 4 } as const;\nfc.assert(property, { ...OPTIONS, numRuns: 5 });', [1]],
    ['fc.assert(property, { seed: testSeed(4) });', []],
    ['fc.assert(fc.property(cases, () => startCluster(3, { seed: 4 })));', []],
  ])('in %j is found on the lines %j', (source, lines) => {
    expect(literalSeeds(source)).toEqual(lines);
  });

  it('is passed to fast-check by no test', () => {
    const found = globSync('tests/**/*.{ts,tsx}').flatMap((file) => {
      const source = readFileSync(file, 'utf8');
      if (!source.includes("from 'fast-check'") || !/\bseed\b/.test(source)) return [];
      return literalSeeds(source, file).map((line) => `${file}:${line}`);
    });
    expect(found, 'Leave the seed out, or pass testSeed(n) from tests/seed.ts.').toEqual([]);
  });
});
