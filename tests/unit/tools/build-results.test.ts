import { readdirSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { asyncBuildResult, buildResult, setResultStore } from '#course/base/build-results.ts';
import { folderStore } from '#tools/build/folder-store.ts';
import { lessonSessions } from '#tools/build/lesson-sessions.ts';
import { readPage, slugsOf } from '#tools/content/lesson-page.ts';
import { tempProject } from '../support/temp-project.ts';

function connect(folder = tempProject({}).root) {
  setResultStore(folderStore(folder));
  onTestFinished(() => setResultStore(undefined));
  return folder;
}

it('computes a result every time outside a build', () => {
  expect([buildResult(['a'], () => 1), buildResult(['a'], () => 2)]).toEqual([1, 2]);
});

it('takes a result from the other process, with its shared references', () => {
  const disk = { size: Number.POSITIVE_INFINITY };
  const folder = connect();
  buildResult(['pool', 1], () => ({ disks: [disk], byName: new Map([['sda', disk]]) }));
  connect(folder);
  const compute = vi.fn();
  const pool = buildResult(['pool', 1], compute);
  expect(compute).not.toHaveBeenCalled();
  expect(pool.disks).toEqual([disk]);
  expect(pool.byName.get('sda')).toBe(pool.disks[0]);
});

it('keeps results apart by their inputs and their build, and stores undefined too', async () => {
  connect();
  await asyncBuildResult(['run', 'de'], async () => undefined);
  expect(await asyncBuildResult(['run', 'de'], async () => 'again')).toBeUndefined();
  expect(await asyncBuildResult(['run', 'en'], async () => 'other')).toBe('other');
  connect();
  expect(await asyncBuildResult(['run', 'de'], async () => 'new')).toBe('new');
});

it('stores nothing if the computation fails or its result is not plain data', () => {
  const folder = connect();
  expect(() => buildResult(['a'], () => JSON.parse('{'))).toThrow(SyntaxError);
  expect(() => buildResult(['b'], () => ({ ask: () => 1 }))).toThrow('could not be cloned');
  expect(readdirSync(folder)).toEqual([]);
});

it('finds the transcripts of the pages in advance', () => {
  const tags = slugsOf('en').flatMap((slug) => readPage('en', slug).source.match(/<Session\s/g) ?? []);
  const sessions = lessonSessions('en');
  expect(sessions.length).toBeGreaterThan(0.9 * tags.length);
  expect(sessions).toContainEqual({
    start: expect.any(String),
    stage: expect.any(String),
    before: undefined,
    lines: expect.arrayContaining([expect.stringMatching(/^PMX1# /)]),
  });
});
