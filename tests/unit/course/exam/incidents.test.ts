import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type Attempt,
  continuePractical,
  gradeOf,
  readAttempts,
  repeatsOf,
  startAttempt,
  startPractical,
  submitPractical,
  withAttempt,
} from '#course/exam/attempt.ts';
import { remainingMs } from '#course/exam/clock.ts';
import {
  currentIncident,
  drawIncident,
  FIXED_BLINDLY,
  incidentsOf,
  leaveIncident,
  nameCause,
  saveIncident,
  startIncident,
  withoutRemovedIncident,
} from '#course/exam/incidents.ts';
import { type PracticalResult, TASKS } from '#course/exam/tasks.ts';
import { withDrillHelp } from '#course/progress/drills.ts';
import { parseProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, readEntry, withEntry } from '#course/progress/saved-progress.ts';
import { bestExam } from '#course/progress/standing.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { SECOND_RELEASE } from '../../../released/samples.ts';
import { TICKETS } from '../../labs/drills/play.ts';

const DRILLS = TICKETS.flatMap(({ drills }) => drills);
const DRAWABLE = DRILLS.filter((drill) => !FIXED_BLINDLY.includes(drill));
/** Spread like those of real attempts. Consecutive seeds rank the drills alike, and so miss some. */
const SEEDS = await fc.sample(fc.noBias(fc.nat()), { numRuns: 300 });
const CLEAN = { isSolved: true, isHarmless: true };

const ticketOf = (drill: string) => drill.replace(/-\d+$/, '');
const stored = (attempt: Attempt) => readAttempts(withAttempt(EMPTY_PROGRESS, attempt, 0))[0];

const graded = (changes: Partial<PracticalResult> = {}): PracticalResult => ({
  finishedAt: 5,
  met: TASKS,
  measured: { downtimeS: 200, lostS: 40 },
  isRight: { downtimeS: true, lostS: true },
  times: { lostFromS: 60, cutS: 100, startedS: 260, backS: 300 },
  ...changes,
});

function built(seed = 1, result = graded()): Attempt {
  const written = {
    ...startAttempt(['M1-Q1'], seed, 0),
    clock: undefined,
    written: { finishedAt: 1, missed: [] },
  };
  const practical = { seed, run: 'cluster', reports: { downtimeS: '200', lostS: '9' } };
  return submitPractical({ ...startPractical(written, seed, 2), practical }, result);
}

const opened = (attempt: Attempt, record = EMPTY_PROGRESS) =>
  startIncident(attempt, drawIncident(attempt, TICKETS, record), 6);

function played(attempt: Attempt, verdict = CLEAN, answer = 'right'): Attempt {
  const closed = saveIncident(opened(attempt), 'run', verdict);
  return stored(leaveIncident(nameCause(closed, answer, 'right', 9)));
}

describe('the draw of incidents', () => {
  it('is seeded, reaches every drill that cannot be fixed blindly, and uses two different tickets', () => {
    const pairs = SEEDS.map((seed) => incidentsOf(played(played(built(seed)))).map(({ drill }) => drill));
    expect(pairs.filter(([a, b]) => ticketOf(a) === ticketOf(b))).toEqual([]);
    expect(new Set(pairs.flat())).toEqual(new Set(DRAWABLE));
    expect(opened(built(7))).toEqual(opened(built(7)));
  });

  it('prefers a cause that the learner has never seen, then one that was only begun', () => {
    const known = DRILLS.filter((drill) => !['space-1', 'join-2'].includes(drill));
    const shown = known.reduce(
      (record, drill, at) =>
        at % 2 ? withDrillHelp(record, drill, 'solutions', 1) : withEntry(record, 'drills', drill, CLEAN, 1),
      withDrillHelp(EMPTY_PROGRESS, 'space-1', 'hints', 1),
    );
    const draws = (record) => new Set(SEEDS.map((seed) => drawIncident(built(seed), TICKETS, record)?.drill));
    expect(draws(shown)).toEqual(new Set(['join-2']));
    expect(draws(withDrillHelp(shown, 'join-2', 'solutions', 1))).toEqual(new Set(['space-1']));
  });

  it('repeats no cause until all have been drawn, and then takes the oldest', () => {
    const failed = [...DRAWABLE, 'one more'].reduce((attempt) => played(attempt, CLEAN, 'wrong'), built());
    const drawn = incidentsOf(failed).map(({ drill }) => drill);
    expect([new Set(drawn).size, drawn.at(-1)]).toEqual([DRAWABLE.length, drawn[0]]);
  });
});

describe('an incident', () => {
  it('is needed twice for a pass, which reaches the summary for an LMS', () => {
    expect([gradeOf(built()), gradeOf(played(built()))]).toEqual([undefined, undefined]);
    const passed = played(played(built()));
    const summary = summarize(withAttempt(EMPTY_PROGRESS, passed, 10));
    expect(bestExam(withSummary(EMPTY_PROGRESS, summary))).toMatchObject({ finishedAt: 9, isPassed: true });
    expect(opened(passed)).toBe(passed);
  });

  it.each([
    ['is not fixed', { ...CLEAN, isSolved: false }, 'right'],
    ['did harm', { ...CLEAN, isHarmless: false }, 'right'],
    ['got the wrong cause', CLEAN, 'wrong'],
    ['got no cause', CLEAN, ''],
  ])('that %s fails, and is repeated alone', (_, verdict, answer) => {
    const failed = played(played(built()), verdict, answer);
    expect(gradeOf(failed)?.isPassed).toBe(false);
    const passed = played(failed);
    expect([gradeOf(passed)?.isPassed, repeatsOf(passed)]).toEqual([true, { build: 0, incidents: 1 }]);
  });

  it('cannot be left, closed twice or answered twice', () => {
    const open = opened(built(1, graded({ met: [] })));
    for (const next of [
      leaveIncident(open),
      opened(open),
      continuePractical(open, 7),
      nameCause(open, 'a', 'a', 7),
    ])
      expect(next).toEqual(open);
    const closed = saveIncident(open, 'harmed', { ...CLEAN, isHarmless: false });
    expect(saveIncident(closed, 'mended', CLEAN)).toEqual(closed);
    const answered = nameCause(closed, 'wrong', 'right', 8);
    expect(nameCause(answered, 'right', 'right', 9)).toEqual(answered);
  });

  it('is discarded if its drill has been removed from the course', () => {
    const open = opened(built());
    expect(withoutRemovedIncident(open, TICKETS)).toBe(open);
    const ended = withoutRemovedIncident(open, []);
    expect([ended.clock, incidentsOf(ended)]).toEqual([undefined, []]);
  });
});

describe('a repeat of the build', () => {
  const wrongLoss = graded({ met: TASKS.slice(0, 7), isRight: { downtimeS: true, lostS: false } });

  it('keeps passed tasks, a right figure and the incidents, and is counted', () => {
    const reopened = stored(continuePractical(played(played(built(1, wrongLoss))), 10));
    expect(reopened.practical).toMatchObject({ run: 'cluster', reports: { downtimeS: '200', lostS: '' } });
    expect(currentIncident(reopened)).toBeUndefined();
    const second = {
      met: ['failover'],
      measured: { downtimeS: 170, lostS: 12 },
      isRight: { downtimeS: false, lostS: true },
    };
    const passed = stored(submitPractical(reopened, graded(second)));
    expect(passed.practical?.result).toMatchObject({
      met: TASKS.slice(0, 8),
      measured: { downtimeS: 200, lostS: 12 },
    });
    expect([gradeOf(passed)?.isPassed, repeatsOf(passed)]).toEqual([true, { build: 1, incidents: 0 }]);
  });

  it('does not pass a wrong figure without a new failover', () => {
    const none = { finishedAt: 11, met: TASKS, isRight: { downtimeS: false, lostS: false } };
    const again = submitPractical(continuePractical(built(1, wrongLoss), 10), none);
    expect(again.practical?.result).toMatchObject({
      isRight: { downtimeS: true, lostS: false },
      mistakes: { lostS: 'noFailover' },
    });
    expect(continuePractical(again, 12).practical?.revealedUntilS).toBe(300);
  });

  it('can add the missing tasks to a pass, and cannot lose it', () => {
    const passed = played(played(built(1, graded({ met: TASKS.slice(0, 8) }))));
    const last = { finishedAt: 11, met: TASKS.slice(8), isRight: { downtimeS: false, lostS: false } };
    const full = submitPractical(continuePractical(passed, 10), last);
    expect([gradeOf(full)?.isPassed, full.practical?.result?.met, full.practical?.run]).toEqual([
      true,
      TASKS,
      undefined,
    ]);
  });

  it('with empty nodes keeps only the incidents', () => {
    const again = submitPractical(startPractical(played(built(1, wrongLoss)), 2, 10), graded({ met: [] }));
    expect([again.practical?.result?.met, incidentsOf(again).length, repeatsOf(again)?.build]).toEqual([
      [],
      1,
      1,
    ]);
  });
});

describe('an attempt of version 0.2', () => {
  function released(name: string) {
    const { record } = parseProgress(
      SECOND_RELEASE.find((sample) => sample.name === name).local['quorate.record /'],
    );
    return { record, attempt: readAttempts(record)[0] };
  }

  it('stays passed, with its grade and without incidents or repeats', () => {
    const { record, attempt } = released('record: passed exam');
    expect(gradeOf(attempt)).toEqual(readEntry(record, 'grades', String(attempt.startedAt)));
    expect([gradeOf(attempt)?.isPassed, repeatsOf(attempt)]).toEqual([true, undefined]);
    expect([opened(attempt), continuePractical(attempt, 1)]).toEqual([attempt, attempt]);
  });

  it('is passed with the build alone, whether that was open or not yet begun', () => {
    const { attempt: writing } = released('record: unfinished exam');
    const begun = startPractical(
      { ...writing, clock: undefined, written: { finishedAt: 1, missed: [] } },
      1,
      2,
    );
    expect(remainingMs(begun.clock)).toBe(30 * 60_000);
    for (const open of [begun, released('record: unfinished practical exam').attempt])
      expect(gradeOf(stored(submitPractical(open, graded())))?.isPassed).toBe(true);
  });

  it('has each submission graded by itself', () => {
    const { attempt } = released('record: unfinished practical exam');
    const reopened = continuePractical(submitPractical(attempt, graded({ met: TASKS.slice(0, 7) })), 6);
    expect(gradeOf(submitPractical(reopened, graded({ met: TASKS.slice(7) })))?.isPassed).toBe(false);
  });
});
