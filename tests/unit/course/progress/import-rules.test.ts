/** One small case for each rule of an import. The worse entry is tried as the earlier and as the later one. */
import { describe, expect, it } from 'vitest';
import { standingKey } from '#course/progress/attempts.ts';
import { withBestAttempts, withImported } from '#course/progress/import.ts';
import { importChanges } from '#course/progress/import-changes.ts';
import {
  mergeProgress,
  readEntry,
  readSection,
  recordOf,
  withEntry,
} from '#course/progress/saved-progress.ts';
import { hasReadAll } from '#course/progress/standing.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';

const recordWith = (at, ...entries) =>
  recordOf(entries.map(([section, id, value]) => [section, id, { at, value }]));

const lab = (hints, solutions, finishedAt) => ({ finishedAt, hints, solutions });
const pasted = (met, checkedAt) => ({ checkedAt, met, unmet: [], unseen: [], byHand: [] });
const test = (right, skipped, more = {}) => ({
  finishedAt: 1,
  right: ['a', 'b', 'c'].slice(0, right),
  wrong: [],
  unknown: ['a', 'b', 'c'].slice(right),
  skipped,
  ...more,
});

it.each([
  ['labs', 'LAB-01', lab(0, 0, 9), lab(1, 0, 1)],
  ['labs', 'LAB-01', lab(3, 0, 9), lab(0, 1, 1)],
  ['answers', 'M1-Q1', { isRight: true, wasMissed: true }, { isRight: false }],
  ['answers', 'M1-Q1', { isRight: true }, { isRight: true, wasMissed: true }],
  ['pasted', 'LAB-11', pasted(['a/b'], 1), pasted([], 9)],
  ['placement', 'result', test(3, ['L1.1']), test(0, [])],
  ['practice', 'skill/quorum', { step: 6, reps: 6 }, { step: 1, reps: 1 }],
  ['practice', 'puzzle', { day: 4, isRight: true }, { day: 4, isRight: false }],
  ['practice', 'puzzle', { day: 5, isRight: false }, { day: 4, isRight: true }],
  ['practice', 'finished', { atMs: 9 }, { atMs: 1 }],
  ['practice', 'round', { startedAt: 1, round: { at: 5 } }, { startedAt: 1, round: { at: 2 } }],
  ['practice', 'skill/quorum', { step: 6, reps: 9 }, { step: 6, reps: 1 }, { step: 2, reps: 9 }],
  ['placement', 'result', test(3, ['L1', 'L2'], { hasOtherSkips: true }), test(3, ['L2']), test(2, ['L1'])],
  [
    'placement',
    'result',
    test(3, ['L1'], { added: [] }),
    test(3, ['L1'], { added: ['L9'] }),
    test(2, ['L1']),
  ],
])('keeps in %s %s: %j', (section, id, expected, one, other = expected) => {
  for (const [oneAt, otherAt] of [
    [1, 2],
    [2, 1],
  ]) {
    const [a, b] = [recordWith(oneAt, [section, id, one]), recordWith(otherAt, [section, id, other])];
    for (const [own, file] of [
      [a, b],
      [b, a],
    ]) {
      const merged = withImported(own, file);
      expect(readEntry(merged, section, id)).toEqual(expected);
      expect(readEntry(mergeProgress(own, merged), section, id), 'beside an open tab').toEqual(expected);
      expect(importChanges(merged, file).kinds).toEqual([]);
    }
  }
});

it.each([
  ['badges', 'first'],
  ['practice', 'streak'],
])("does not replace a later version's entry %s %s, which it cannot compare", (section, id) => {
  const own = recordWith(1, [section, id, { days: 9 }]);
  expect(withImported(own, recordWith(2, [section, id, { days: 1 }]))).toEqual(own);
});

it('takes the lab with less help from the summary in an LMS', () => {
  const [helped, unaided] = [lab(2, 0, 1), lab(0, 0, 9)].map((one) => recordWith(5, ['labs', 'LAB-01', one]));
  for (const merged of [withSummary(helped, summarize(unaided)), withSummary(unaided, summarize(helped))])
    expect(readEntry(merged, 'labs', 'LAB-01')).toEqual(lab(0, 0, 9));
});

it('does not reopen a module that was completed before a lesson was added', () => {
  const modules = [[{ id: 'L1' }, { id: 'L2' }, { id: 'L3', added: true }]];
  const begun = recordWith(9, ['lessons', 'L1', true], ['required', 'L3', true]);
  const completed = recordWith(1, ['lessons', 'L1', true], ['lessons', 'L2', true]);
  const isComplete = (own, file) => hasReadAll(withImported(own, file, { modules }), modules);
  expect([isComplete(completed, begun), isComplete(begun, completed)]).toEqual([true, true]);
  expect(isComplete(begun, recordWith(1, ['lessons', 'L2', true]))).toBe(false);
});

describe.each(['exercise:abc', 'assignment:abc/t1'])(
  'finished attempts at %s that cannot be graded yet',
  (id) => {
    const [clean, harmful] = ['clean', 'harmful'].map((run) => ({ step: '_end', run }));
    const [early, late] = [recordWith(1, ['runs', id, clean]), recordWith(9, ['runs', id, harmful])];
    const standings = new Map(
      [clean, harmful].map((value) => [standingKey(id, { value }), { isPassed: value === clean, rank: [] }]),
    );
    const attemptsIn = (record) => [...readSection(record, 'runs').values()];

    it.each([
      [early, late],
      [late, early],
    ])('are both kept until grading decides (%#)', (own, file) => {
      const merged = withImported(own, file);
      expect(attemptsIn(merged)).toEqual([...attemptsIn(own), ...attemptsIn(file)]);
      expect(importChanges(own, file).hasUngradedAttempts).toBe(true);
      expect(importChanges(merged, file).kinds).toEqual([]);
      const settled = withBestAttempts(merged, standings);
      expect([...readSection(mergeProgress(merged, settled), 'runs')]).toEqual([[id, clean]]);
    });

    it('both travel on to a third device', () => {
      const third = withImported(recordWith(20, ['runs', id, { step: 'first' }]), withImported(late, early));
      expect(attemptsIn(withBestAttempts(third, standings))).toEqual([clean]);
    });

    it('do not replace a new beginning unasked', () => {
      const begun = withEntry(withImported(late, early), 'runs', id, { step: 'first' }, 20);
      expect(withBestAttempts(begun, standings)).toEqual(begun);
    });

    it('are not replaced by a new beginning', () => {
      const again = recordOf([['runs', id, { at: 20, rounds: 1, value: { step: 'first' } }]]);
      expect([withImported(early, again), withImported(again, early)].map(attemptsIn)).toEqual([
        [clean],
        [clean],
      ]);
    });
  },
);
