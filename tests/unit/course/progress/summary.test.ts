import { expect, it } from 'vitest';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { EMPTY_PROGRESS, readSection, recordOf } from '#course/progress/saved-progress.ts';
import type { Section } from '#course/progress/sections.ts';
import { bestExam, hasReadAll } from '#course/progress/standing.ts';
import { SUMMARY_LENGTH, summarize, withSummary } from '#course/progress/summary.ts';
import { COURSE, LESSONS } from '#site/course/course-map.ts';
import { labIds } from '#site/exercises/index.ts';
import { loadTickets } from '#site/exercises/tickets.ts';

const drillIds = (await loadTickets('en')).flatMap(({ summary }) => summary.drills);
const lessonIds = LESSONS.map(({ id }) => id);

/** Deterministic pseudo-random values, because equal values would compress better than a learner's. */
const scatter = (seed: number, range: number) => Math.floor(Math.abs(Math.sin(seed + range)) * 1e13) % range;
const time = (seed: number) => 1_800_000_000_000 + scatter(seed, 1e10);

/** Everything in the catalogue is finished. `growth` adds that share of lessons, labs, quizzes and drills. */
function completed(growth: number) {
  const grown = (ids: readonly string[]) => [
    ...ids,
    ...Array.from({ length: ids.length * growth }, (_, at) => `new-${fingerprintOf([ids[0], at])}`),
  ];
  const entries = (section: Section, ids: readonly string[], value: (at: number) => unknown) =>
    ids.map((id, at) => [section, id, { at: 1, value: value(at) }] as const);
  return recordOf([
    ...entries('lessons', grown(lessonIds), () => true),
    ...entries('labs', grown(labIds), (at) => ({
      finishedAt: time(at),
      hints: scatter(at, 15),
      solutions: scatter(at, 4),
      undos: scatter(at, 12),
      resets: scatter(at, 3),
      retries: scatter(at, 7),
    })),
    ...entries('scores', grown(COURSE.map(({ slug }) => slug)), (at) => ({
      right: scatter(at, 13),
      total: 12,
    })),
    ...entries('drills', grown(drillIds), (at) => ({
      isSolved: true,
      isHarmless: scatter(at, 4) > 0,
      isCauseRight: scatter(at, 3) > 0,
      isUnaided: scatter(at, 2) > 0,
    })),
    ...entries('grades', ['failed', 'passed'], (at) => ({
      finishedAt: time(at),
      percent: at ? 77.5 : 90,
      isPassed: at > 0,
    })),
    ...entries('measurements', ['first-hour', 'lab', 'exam'], (at) => ({
      downtimeS: 183.4 + at,
      lostS: 271.9 - at,
    })),
    ...entries('place', ['lesson'], () => 'L1.3'),
    ...entries('bet', ['bet'], () => 'v1|single-node:7h,13min'),
  ]);
}

it.each([0, 0.4])(
  'preserves all results of the completed course when the course grows by a share of %s',
  (growth) => {
    const record = completed(growth);
    const summary = summarize(record);
    const restored = withSummary(EMPTY_PROGRESS, summary);
    expect(summary.length).toBeLessThan(SUMMARY_LENGTH);
    for (const section of ['lessons', 'labs', 'scores', 'drills', 'measurements', 'place', 'bet'] as const)
      expect(readSection(restored, section)).toEqual(readSection(record, section));
    expect(bestExam(restored)).toEqual({ id: 'passed', finishedAt: time(1), percent: 77.5, isPassed: true });
    expect(['L1.1', 'L99.9'].map((id) => hasReadAll(restored, [[{ id }]]))).toEqual([true, false]);
    expect(withSummary(record, summary)).toEqual(record);
  },
);

it('keeps the exam and the lessons when not everything fits', () => {
  const summary = summarize(completed(5));
  const restored = withSummary(EMPTY_PROGRESS, summary);
  expect(summary.length).toBeLessThan(SUMMARY_LENGTH);
  expect([bestExam(restored)?.id, hasReadAll(restored, [LESSONS])]).toEqual(['passed', true]);
});

it('reads and writes a short summary as released packages did', () => {
  const released =
    '{"lessons":{"L1.1":true},"labs":{"LAB-02":[1798223134000,1,0]},"drills":{"a":[true,false]}}';
  expect(summarize(withSummary(EMPTY_PROGRESS, released))).toBe(released);
});

it.each(['{"labs":{"a":[1]},"lessons":5}', '{"cut', '{"packed":"H4sI"}'])('ignores the text %s', (text) => {
  expect(withSummary(EMPTY_PROGRESS, text)).toEqual(EMPTY_PROGRESS);
});
