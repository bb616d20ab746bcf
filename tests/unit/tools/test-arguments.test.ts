import { expect, it } from 'vitest';
import { stagesOf } from '#tools/test/arguments.ts';

const stepsOf = (args, typedIn) => stagesOf(args, typedIn).flat(2);
const namesOf = (...args) => stepsOf(args).map(({ name }) => name);

it('runs each kind of test after the build that it needs', () => {
  expect(namesOf('tests/unit/tools')).toEqual(['chosen tests', 'chosen sweeps']);
  expect(namesOf('tests/browser/pages.spec.ts', 'tests/unit/tools/seeds.test.ts')).toEqual([
    'chosen tests',
    'site',
    'chosen browser tests',
  ]);
  const release = namesOf('tests/release');
  expect([release[0], release.at(-1)]).toEqual(['npm archive from a git URL', 'chosen release tests']);
});

it('runs a file in the mode that the whole run uses for it', () => {
  const [unit, slow] = stepsOf(['tests/unit/tools/types.slow.test.ts', 'tests/unit/tools/seeds.test.ts']);
  expect(unit.command).toMatch(/--mode main .* "tests\/unit\/tools\/seeds\.test\.ts"$/);
  expect(slow.command).toMatch(/--mode slow .* "tests\/unit\/tools\/types\.slow\.test\.ts"$/);
});

it('finds a path from the folder in which it was typed, and passes options on', () => {
  const [{ command }] = stepsOf(['tools/seeds.test.ts', '-t', 'a name'], 'tests/unit');
  expect(command).toContain('"tests/unit/tools/seeds.test.ts" "-t" "a name"');
});

it.each([
  ['changed', "There is no suite, file or folder 'changed'"],
  ['--list', "Unknown option '--list'"],
  ['tools/test/run.ts', 'holds no tests. They are in tests/'],
])('names the cause when it refuses %s', (arg, message) => {
  expect(() => stagesOf([arg])).toThrow(message);
});
