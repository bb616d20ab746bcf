import { expect, it } from 'vitest';
import { importChanges } from '#course/progress/import-changes.ts';
import { EMPTY_PROGRESS, recordOf } from '#course/progress/saved-progress.ts';

const record = (at: number, ...entries: (readonly [string, string, unknown])[]) =>
  recordOf(entries.map(([section, id, value]) => [section, id, { at, value }]));

const grade = (isPassed: boolean, percent = 80) => ({ finishedAt: percent, percent, isPassed });

it('counts each kind before and after, and what the file would replace', () => {
  const own = record(
    1,
    ['lessons', 'L1.1', true],
    ['lessons', 'L1.2', null],
    ['runs', 'sandbox', { run: 'mine' }],
    ['scores', 'm1', { right: 9, total: 10 }],
  );
  const file = record(
    2,
    ['lessons', 'L1.1', true],
    ['lessons', 'L1.2', true],
    ['runs', 'sandbox', { run: 'theirs' }],
    ['scores', 'm1', { right: 2, total: 10 }],
    ['badges', 'first', 1],
  );
  expect(importChanges(own, file)).toEqual({
    kinds: [
      { kind: 'lessons', before: 1, after: 2, replaced: 0 },
      { kind: 'runs', before: 1, after: 1, replaced: 1 },
      { kind: 'other', before: 0, after: 1, replaced: 0 },
    ],
  });
});

it('reports no change for newer timestamps alone, older work or deletions', () => {
  const own = record(5, ['lessons', 'L1.1', true], ['bet', 'bet', 'mine']);
  expect(importChanges(own, record(9, ['lessons', 'L1.1', true], ['bet', 'bet', null])).kinds).toEqual([]);
  expect(importChanges(own, record(1, ['bet', 'bet', 'older'])).kinds).toEqual([]);
});

it('calls out every change to a passed exam', () => {
  const passed = record(1, ['grades', 'a', grade(true)]);
  const changeBy = (id: string, result: object) =>
    importChanges(passed, record(2, ['grades', id, result])).exam?.change;
  expect(importChanges(EMPTY_PROGRESS, passed).exam).toMatchObject({ change: 'passed', result: grade(true) });
  expect(changeBy('b', grade(true, 95))).toBe('other-pass');
  expect(changeBy('a', grade(false))).toBeUndefined();
  expect(changeBy('b', grade(false, 95))).toBeUndefined();
});
