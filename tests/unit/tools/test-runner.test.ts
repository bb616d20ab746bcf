import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { caseCount, variantsOf } from '../../../tools/test/scope.ts';
import { runStages } from '../../../tools/test/steps.ts';
import { reportTimes } from '../../../tools/test/times.ts';
import { tempProject } from '../support/temp-project.ts';

function captureLog(): () => string {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  onTestFinished(() => log.mockRestore());
  return () => log.mock.calls.join('\n');
}

it('adds up the times of each file and reports the slowest first', () => {
  const printed = captureLog();
  const path = join(tempProject({}).root, 'times/report.tsv');
  reportTimes(
    [
      ['a', 1500],
      ['b', 1000],
      ['b', 1200],
    ],
    path,
  );
  expect(readFileSync(path, 'utf8')).toBe('2.2\tb\n1.5\ta\n');
  expect(printed()).toContain('2.2\tb');
});

it('stops and shows the output when a step fails beside one that passes', async () => {
  const printed = captureLog();
  const passing = { name: 'passing', command: 'exit 0' };
  const results = await runStages([
    [passing, { name: 'failing', command: 'echo the cause && exit 3' }],
    [passing],
  ]);
  expect(results.map(({ ok }) => ok)).toEqual([true, false]);
  expect(printed()).toContain('the cause');
});

describe('the scope of a run', () => {
  function useScope(scope: string): void {
    vi.stubEnv('TEST_SCOPE', scope);
    onTestFinished(() => void vi.unstubAllEnvs());
  }

  it.each(['', 'full'])('has every variant and case with "%s"', (scope) => {
    useScope(scope);
    expect([variantsOf(['de', 'en'], () => false), caseCount(10)]).toEqual([['de', 'en'], 10]);
  });

  it('keeps a part of every test in a short run', () => {
    useScope('short');
    expect(variantsOf(['de', 'en'])).toEqual(['de']);
    expect(variantsOf(['de', 'en'], (lang) => lang === 'en')).toEqual(['en']);
    expect(() => variantsOf(['de', 'en'], () => false)).toThrow('at least one variant');
    expect([caseCount(600), caseCount(1)]).toEqual([150, 1]);
  });

  it('refuses an unknown scope', () => {
    useScope('quick');
    expect(() => caseCount(10)).toThrow("Got 'quick'");
  });
});

describe.skipIf(process.platform === 'win32')('.ci/run', () => {
  /** Runs a copy of the script with an npm that only prints its arguments and the scope. */
  function runWith(scope: string, ...args: string[]) {
    const programs = {
      'bin/npm': '#!/bin/sh\necho npm "$@"\necho "scope $TEST_SCOPE"\n',
      'bin/apt-get': '#!/bin/sh\n',
    };
    const { root } = tempProject(programs, ['.ci/run']);
    const env = { PATH: `${root}/bin:${process.env.PATH}`, TEST_SCOPE: scope };
    const { status, stdout, stderr } = spawnSync('bash', ['.ci/run', ...args], {
      cwd: root,
      env,
      encoding: 'utf8',
    });
    const usedScope = [...stdout.matchAll(/^scope (.*)/gm)].at(-1)?.[1];
    return { status, stderr, commands: stdout.match(/^npm .*/gm) ?? [], scope: usedScope };
  }
  const run = (...args: string[]) => runWith('', ...args);
  const INSTALL = expect.stringMatching(/^npm ci /);

  it('runs npm test and the slow tests without a part, and in the full scope also the release tests', () => {
    const commands = [INSTALL, 'npm run check', 'npm test', 'npm run test:slow'];
    expect(run()).toMatchObject({ status: 0, commands });
    expect(runWith('full')).toMatchObject({ scope: 'full', commands: [...commands, 'npm run test:release'] });
  });

  it('shortens the run only without a part', () => {
    expect([run().scope, run('browser').scope]).toEqual(['short', '']);
  });

  it('runs each part of the CI workflow, which covers all parts', () => {
    const parts: string[] = parse(readFileSync('.github/workflows/ci.yml', 'utf8')).jobs.test.strategy.matrix
      .part;
    const shards = parts.filter((part) => part.startsWith('browser'));
    expect(shards).not.toEqual([]);
    expect(parts).toEqual([
      'unit',
      ...shards.map((_, at) => `browser ${at + 1}/${shards.length}`),
      'release',
    ]);
    for (const part of parts)
      for (const args of [[part], part.split(' ')])
        expect(run(...args)).toMatchObject({ status: 0, commands: [INSTALL, `npm test -- ${part}`] });
  });

  it.each(['units', 'browser 3/2', 'browser 0/2', 'browser 1', 'unit release'])(
    'refuses "%s" before it installs anything',
    (part) => {
      expect(run(part)).toEqual({
        status: 2,
        stderr: expect.stringContaining(`Unknown part '${part}'`),
        commands: [],
      });
    },
  );
});
