import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import { beginBuild, isBuildCurrent } from '#tools/build/build-stamp.ts';
import { runStages } from '#tools/test/steps.ts';
import { SUITES } from '#tools/test/suites.ts';
import { reportTimes } from '#tools/test/times.ts';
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
  expect(results.map(({ ok }) => ok).sort()).toEqual([false, true]);
  expect(printed()).toContain('the cause');
});

it('runs the steps of a part in order, up to the first one that fails', async () => {
  captureLog();
  const steps = [0, 3, 0].map((code, at) => ({ name: `step ${at + 1}`, command: `exit ${code}` }));
  expect(await runStages([[steps]])).toMatchObject([
    { name: 'step 1', ok: true },
    { name: 'step 2', ok: false },
  ]);
});

it('has each step of the other suites once in a whole run, which takes its site from the archive', () => {
  const stepsOf = (suite) =>
    SUITES[suite]([])
      .flat(2)
      .map(({ name }) => name);
  const parts = ['unit', 'browser', 'release'].flatMap(stepsOf).map((name) => name.replace(' 1/1', ''));
  const expected = parts.map((name) => (name === 'site' ? 'site from the archive' : name));
  expect(stepsOf('all').sort()).toEqual(expected.sort());
});

describe.skipIf(process.platform === 'win32')('.ci/run', () => {
  /** Runs a copy of the script with an npm that only prints its arguments. */
  function run(...args: string[]) {
    const programs = {
      'bin/npm': '#!/bin/sh\necho npm "$@"\n',
      'bin/apt-get': '#!/bin/sh\n',
    };
    const { root } = tempProject(programs, ['.ci/run']);
    const env = { PATH: `${root}/bin:${process.env.PATH}` };
    const { status, stdout, stderr } = spawnSync('bash', ['.ci/run', ...args], {
      cwd: root,
      env,
      encoding: 'utf8',
    });
    return { status, stderr, commands: stdout.match(/^npm .*/gm) ?? [] };
  }
  const INSTALL = expect.stringMatching(/^npm ci /);

  it('runs everything without a part', () => {
    expect(run()).toMatchObject({ status: 0, commands: [INSTALL, 'npm test -- all'] });
  });

  const { jobs } = parse(readFileSync('.github/workflows/ci.yml', 'utf8'));

  it('runs each part of the CI workflow, which covers all parts', () => {
    const parts: string[] = [jobs.test, jobs.browser].flatMap((job) => job.strategy.matrix.part);
    const shards = parts.filter((part) => part.startsWith('browser'));
    expect(shards).not.toEqual([]);
    expect(parts).toEqual([
      'unit',
      'release',
      ...shards.map((_, at) => `browser ${at + 1}/${shards.length}`),
    ]);
    for (const part of parts)
      for (const args of [[part], part.split(' ')])
        expect(run(...args)).toMatchObject({ status: 0, commands: [INSTALL, `npm test -- ${part}`] });
  });

  it('builds the site once, and hands the browser shards all that they need to reuse it', () => {
    expect(jobs.build.steps).toContainEqual({ run: '.ci/run build' });
    expect(run('build')).toMatchObject({ status: 0, commands: [INSTALL, 'npm run build'] });
    const inputsOf = (job, action) => job.steps.find(({ uses }) => uses?.includes(action)).with;
    const { name, path } = inputsOf(jobs.build, 'upload-artifact');
    expect(jobs.browser.needs).toBe('build');
    expect(inputsOf(jobs.browser, 'download-artifact')).toEqual({ name });

    const builder = tempProject({ 'src/a.ts': 'source', 'dist/index.html': 'page' }).root;
    const shard = tempProject({ 'src/a.ts': 'source' }).root;
    beginBuild(builder, {})();
    for (const file of path.trim().split('\n'))
      cpSync(`${builder}/${file}`, `${shard}/${file}`, { recursive: true });
    expect(isBuildCurrent(shard, {})).toBe(true);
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
