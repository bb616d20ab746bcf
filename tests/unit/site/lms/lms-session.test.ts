import fc from 'fast-check';
import { Scorm12API } from 'scorm-again/scorm12';
import { describe, expect, it } from 'vitest';
import { EMPTY_RECORD, mergeRecords, withEntry } from '../../../../src/course/record/record.ts';
import { bestExam } from '../../../../src/course/record/standing.ts';
import { summarize, withSummary } from '../../../../src/course/record/summary.ts';
import { ScormSession } from '../../../../src/site/lms/scorm.ts';
import { SECOND_RELEASE } from '../../../released/samples.ts';
import { moodleRuntime } from './moodle-runtime.ts';

const STATUS = 'cmi.core.lesson_status';
const SCORE = 'cmi.core.score.raw';
const LESSONS = ['L1.1', 'L1.2'];
const read = (...ids) => ids.reduce((record, id) => withEntry(record, 'lessons', id, true, 1), EMPTY_RECORD);
const graded = (percent, isPassed, record = EMPTY_RECORD) =>
  withEntry(record, 'grades', `${percent} ${isPassed}`, { finishedAt: 1, percent, isPassed }, 1);

/** `unanswered`: the server stores the values, but its answer is lost. */
type Outcome = 'ok' | 'refused' | 'unanswered' | 'throws';

function lms(completion = 'exam', stored = {}) {
  const server = { values: { ...stored }, outcomes: [] as Outcome[], history: [{ ...stored }] };
  const runtime = () =>
    moodleRuntime(server.values, (changes) => {
      const outcome = server.outcomes.shift() ?? 'ok';
      if (outcome === 'throws') throw new Error('NetworkError');
      if (outcome !== 'refused') server.history.push({ ...Object.assign(server.values, changes) });
      return outcome === 'ok';
    });
  const launch = (api = runtime()) =>
    ScormSession.start(api, { completion, lessons: [LESSONS.map((id) => ({ id }))] }, () => 0);
  const resultOf = (record) => {
    expect(launch().report(record, 'index.html')).toBe(true);
    return [server.values[STATUS], server.values[SCORE]];
  };
  return { server, runtime, launch, resultOf };
}

describe('status and score', () => {
  it('stay incomplete until the exam, and only a pass has a score', () => {
    const { resultOf } = lms();
    expect(resultOf(read(...LESSONS))).toEqual(['incomplete', undefined]);
    expect(resultOf(graded(87.5, false))).toEqual(['failed', undefined]);
    expect(resultOf(read(...LESSONS))).toEqual(['failed', undefined]);
    expect(resultOf(graded(250 / 3, true))).toEqual(['passed', '83.33']);
    for (const record of [EMPTY_RECORD, graded(90, false), graded(80, true)])
      expect(resultOf(record)).toEqual(['passed', '83.33']);
    expect(resultOf(graded(95, true))).toEqual(['passed', '95']);
  });

  it('can be completed by reading, which a failed exam does not take away', () => {
    const { resultOf } = lms('reading');
    expect(resultOf(read('L1.1'))).toEqual(['incomplete', undefined]);
    expect(resultOf(read(...LESSONS))).toEqual(['completed', undefined]);
    expect(resultOf(graded(87.5, false))).toEqual(['completed', undefined]);
    expect(resultOf(graded(80, true))).toEqual(['passed', '80']);
    expect(lms('reading').resultOf(graded(50, false, read(...LESSONS)))).toEqual(['completed', undefined]);
  });

  it('keep what an earlier package reported, except that a pass replaces the score of a failed exam', () => {
    const completed = lms('exam', { [STATUS]: 'completed' });
    for (const record of [read(...LESSONS), graded(50, false)])
      expect(completed.resultOf(record)).toEqual(['completed', undefined]);
    const failed = lms('exam', { [STATUS]: 'failed', [SCORE]: '87.5' });
    expect(failed.resultOf(graded(80, true))).toEqual(['passed', '80']);
  });
});

it.each([
  ['credit', 'normal', true],
  ['', '', true],
  ['no-credit', 'normal', false],
  ['credit', 'review', false],
  ['credit', 'browse', false],
])("with credit '%s' in mode '%s', a launch counts: %s", (credit, mode, hasCredit) => {
  const { launch } = lms('exam', { 'cmi.core.credit': credit, 'cmi.core.lesson_mode': mode });
  expect(launch().hasCredit).toBe(hasCredit);
});

describe.each(['returns false', 'throws'])('an LMS that lacks elements and %s', (manner) => {
  function without(...elements: string[]) {
    const { server, runtime, launch } = lms();
    const api = runtime();
    const { LMSGetValue, LMSSetValue } = api;
    const refuse = (answer: string): string => {
      if (manner === 'throws') throw new Error('Not implemented');
      return answer;
    };
    api.LMSSetValue = (element, value) =>
      elements.includes(element) ? refuse('false') : LMSSetValue(element, value);
    return { server, api, launch, refuse, LMSGetValue };
  }

  it('saves a pass and a better score without any of the optional ones', () => {
    const optional = ['cmi.core.score.min', 'cmi.core.score.max', 'cmi.core.lesson_mode'];
    const { server, api, launch, refuse, LMSGetValue } = without(...optional);
    api.LMSGetValue = (element) => (optional.includes(element) ? refuse('') : LMSGetValue(element));
    const session = launch(api);
    expect(session.hasCredit).toBe(true);
    for (const percent of [80, 90]) {
      expect(session.report(graded(percent, true), 'index.html')).toBe(true);
      expect(server.values).toMatchObject({ [STATUS]: 'passed', [SCORE]: String(percent) });
    }
  });

  it.each([
    STATUS,
    SCORE,
    'cmi.suspend_data',
    'cmi.core.lesson_location',
    'cmi.core.exit',
    'cmi.core.session_time',
  ])('has not saved without the mandatory %s', (element) => {
    const { api, launch } = without(element);
    expect(launch(api).report(graded(80, true), 'index.html')).toBe(false);
  });

  it('still gets the result if it refuses the session time', () => {
    const { server, api, launch } = without('cmi.core.session_time');
    launch(api).report(graded(80, true), 'index.html');
    expect(server.values[STATUS]).toBe('passed');
  });
});

describe('a refused save', () => {
  const passed = graded(87.5, true);

  it.each(['refused', 'throws'] as const)('really arrives when the server is back (%s)', (outcome) => {
    const { server, launch } = lms();
    const session = launch();
    server.outcomes = [outcome, outcome, outcome];
    expect([1, 2, 3, 4].map(() => session.report(passed, 'exam.html'))).toEqual([false, false, false, true]);
    expect(server.values).toMatchObject({
      [STATUS]: 'passed',
      [SCORE]: '87.5',
      'cmi.suspend_data': summarize(passed),
      'cmi.core.lesson_location': 'exam.html',
    });
  });

  it('is sent once more when the course closes', () => {
    const { server, launch } = lms();
    const session = launch();
    server.outcomes = ['refused'];
    session.report(passed, 'exam.html');
    session.finish(passed, 'exam.html');
    expect(server.values[STATUS]).toBe('passed');
    const next = launch();
    expect(next.lastPage).toBe('exam.html');
    expect(bestExam(withSummary(EMPTY_RECORD, next.get('cmi.suspend_data')))?.percent).toBe(87.5);
  });

  it('of the result itself is reported until the LMS starts a new session', () => {
    const { server, runtime, launch } = lms('exam', { [STATUS]: 'incomplete' });
    const api = runtime();
    const session = launch(api);
    server.outcomes = ['ok', 'refused'];
    expect(['a.html', 'b.html'].map((page) => session.report(passed, page))).toEqual([false, false]);
    session.finish(passed, 'b.html');
    expect(launch(api).report(passed, 'b.html')).toBe(false);
    expect(server.values[STATUS]).toBe('incomplete');
    expect(launch().report(passed, 'b.html')).toBe(true);
    expect(server.values[STATUS]).toBe('passed');
  });

  it('includes a value that the API does not accept', () => {
    expect(lms().launch().report(passed, 'x'.repeat(300))).toBe(false);
  });
});

it('never reports a save that the server lacks, and never lowers a result', () => {
  const RANKS = [undefined, 'incomplete', 'failed', 'completed', 'passed'];
  const FAILED_PERCENT = 87.5;
  const step = fc.record({
    outcomes: fc.array(fc.constantFrom('ok', 'refused', 'unanswered', 'throws'), { maxLength: 3 }),
    action: fc.constantFrom('read', 'fail', 'pass', 'page', 'retry', 'reset', 'reload', 'launch', 'crash'),
    number: fc.integer({ min: 0, max: 3 }),
  });
  const check = (completion, steps) => {
    const { server, runtime, launch } = lms(completion);
    let api = runtime();
    let session = launch(api);
    let record = EMPTY_RECORD;
    let page = '0.html';
    const expectArrived = () => {
      const exam = bestExam(record);
      const isRead = completion === 'reading' && LESSONS.every((id) => record.sections.lessons?.[id]);
      const earned = exam?.isPassed ? 4 : isRead ? 3 : exam ? 2 : 1;
      expect(RANKS.indexOf(server.values[STATUS])).toBeGreaterThanOrEqual(earned);
      if (exam?.isPassed) expect(Number(server.values[SCORE])).toBeGreaterThanOrEqual(exam.percent);
      expect(server.values['cmi.suspend_data']).toBe(summarize(record));
      expect(server.values['cmi.core.lesson_location']).toBe(page);
    };
    for (const { outcomes, action, number } of steps) {
      server.outcomes = [...outcomes];
      if (action === 'read') record = mergeRecords(record, read(LESSONS[number % 2]));
      if (action === 'fail') record = graded(FAILED_PERCENT, false, record);
      if (action === 'pass') record = graded(80 + 5 * number, true, record);
      if (action === 'page') page = `${number}.html`;
      if (action === 'reset') record = EMPTY_RECORD;
      if (action === 'reload' || action === 'launch') session.finish(record, page);
      if (action === 'launch' || action === 'crash') api = runtime();
      if (['reload', 'launch', 'crash'].includes(action)) session = launch(api);
      if (session.report(record, page)) expectArrived();
    }
    server.outcomes = [];
    expect(launch().report(record, page)).toBe(true);
    expectArrived();
    const ranks = server.history.map((values) => RANKS.indexOf(values[STATUS]));
    const scores = server.history.map((values) => Number(values[SCORE] ?? 0));
    for (const series of [ranks, scores]) expect(series).toEqual(series.toSorted((a, b) => a - b));
    expect(scores).not.toContain(FAILED_PERCENT);
    expect(server.history.filter((values) => values[SCORE] && values[STATUS] !== 'passed')).toEqual([]);
    if (completion === 'exam') expect(ranks).not.toContain(RANKS.indexOf('completed'));
  };
  const property = fc.property(
    fc.constantFrom('exam', 'reading'),
    fc.array(step, { size: 'medium', maxLength: 30 }),
    check,
  );
  fc.assert(property, { numRuns: 300 });
});

it('resumes from released suspend data and sends all of it back', () => {
  const { suspendData } = SECOND_RELEASE.find((sample) => sample.suspendData);
  const { server, launch } = lms('exam', { 'cmi.suspend_data': suspendData });
  const session = launch();
  const record = withSummary(EMPTY_RECORD, session.get('cmi.suspend_data'));
  expect(session.report(record, 'index.html')).toBe(true);
  expect(JSON.parse(server.values['cmi.suspend_data'])).toEqual(JSON.parse(suspendData));
});

it('works with the scorm-again runtime, and finishes with the time spent', () => {
  let now = 0;
  const api = new Scorm12API({ logLevel: 5 });
  const session = ScormSession.start(api, { completion: 'exam', lessons: [] }, () => now);
  expect(session.report(graded(80, true), 'index.html')).toBe(true);
  now = 3_725_000;
  session.finish(graded(80, true), 'index.html');
  expect(api.isTerminated()).toBe(true);
  expect(JSON.parse(api.renderCMIToJSONString()).cmi.core).toMatchObject({
    lesson_status: 'passed',
    score: { raw: '80', min: '0', max: '100' },
    exit: 'suspend',
    session_time: '01:02:05',
  });
});
