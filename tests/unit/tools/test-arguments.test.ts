import { expect, it, vi } from 'vitest';
import { stagesOf, withNpmOptions } from '../../../tools/test/arguments.ts';

const stepsOf = async (args, typedIn) => (await stagesOf(args, typedIn)).flat(2);
const namesOf = async (...args) => (await stepsOf(args)).map(({ name }) => name);

it('runs each kind of test after the build that it needs', async () => {
  expect(await namesOf('tests/unit/tools')).toEqual(['chosen tests']);
  expect(await namesOf('tests/browser/cards.spec.ts', 'tests/unit/tools')).toEqual([
    'chosen tests',
    'site',
    'chosen browser tests',
  ]);
  const release = await namesOf('tests/release');
  expect([release[0], release.at(-1)]).toEqual(['npm archive from a git URL', 'chosen release tests']);
});

it('finds a path from the folder in which it was typed, and passes options on', async () => {
  const [{ command }] = await stepsOf(['tools/seeds.test.ts', '-t', 'a name'], 'tests/unit');
  expect(command).toContain('"tests/unit/tools/seeds.test.ts" "-t" "a name"');
});

it('with --list, names the test files of a path and builds nothing', async () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  expect(await stagesOf(['tests/browser/cards.spec.ts', '--list'])).toEqual([]);
  expect(log).toHaveBeenCalledWith('tests/browser/cards.spec.ts');
  log.mockRestore();
});

it.each([
  ['change', "There is no suite, file or folder 'change'"],
  ['--list', "Unknown option '--list'"],
  ['tools/test/run.ts', 'holds no tests. To test a change to it, use: npm test -- changed'],
])('names the cause when it refuses %s', async (arg, message) => {
  await expect(stagesOf([arg])).rejects.toThrow(message);
});

it('restores the options that npm has taken, and hides them from nested runs', () => {
  const env = { npm_config_changed: 'true', npm_config_list: 'true', HOME: '/home' };
  expect(withNpmOptions(['HEAD~1'], env)).toEqual(['changed', 'HEAD~1', '--list']);
  expect(env).toEqual({ HOME: '/home' });
});
