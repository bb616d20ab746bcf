/** The released commands, npm scripts and their arguments are still accepted. */
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { COMMANDS } from '#cli/commands.ts';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import manifest from '../../../package.json' with { type: 'json' };
import released from '../../released/commands.json' with { type: 'json' };

const run = async (name: string, args: readonly string[]) => (await COMMANDS[name].load())(args);

// A command reports the first argument that it refuses, so one that reaches the last has accepted the others.

it.each(Object.entries(released.quorate))('quorate %s accepts its options', async (name, options) => {
  await expect(run(name, [...options, '--last'])).rejects.toThrow("Unknown option '--last'");
});

it('quorate inspect accepts each assumption', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'released-assumptions-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'paste.txt');
  writeFileSync(file, EXAMPLE);
  const options = [...released.assumptions, 'last'].map((setting) => `--assume=${setting}`);
  await expect(run('inspect', [file, ...options])).rejects.toThrow("'last' is not a valid assumption");
});

it('package.json has each released script', () => {
  expect(Object.keys(released.scripts).filter((name) => !(name in manifest.scripts))).toEqual([]);
});

// These scripts start their work on import, so the test reads their source: a key, a method or a string must name the argument.
it.each(Object.entries(released.scripts).filter(([, args]) => args.length > 0))(
  'the source of npm run %s still names its arguments',
  (name, args) => {
    const [entry] = /\btools\/\S+/.exec(manifest.scripts[name]) ?? [''];
    const source = globSync(`${dirname(entry)}/*.ts`)
      .map((file) => readFileSync(file, 'utf8'))
      .join('\n');
    const isNamed = (arg: string) => {
      const key = arg.replace(/^--/, '');
      return new RegExp(`'${arg}'|(^|[{,])\\s*'?${key}'?(: [{(]|\\()`, 'm').test(source);
    };
    expect(args.filter((arg) => !isNamed(arg))).toEqual([]);
  },
);
