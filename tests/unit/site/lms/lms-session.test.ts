import { Scorm12API } from 'scorm-again/scorm12';
import { describe, expect, it } from 'vitest';
import { EMPTY_PROGRESS } from '#course/progress/saved-progress.ts';
import { withSummary } from '#course/progress/summary.ts';
import { ScormSession } from '#site/lms/scorm.ts';
import { SECOND_RELEASE } from '../../../released/samples.ts';
import { graded, LESSONS, lms, read, SCORE, STATUS } from './test-lms.ts';

describe('status and score', () => {
  it('stay incomplete until the exam, and only a pass has a score', async () => {
    const { resultOf } = lms();
    expect(await resultOf(read(...LESSONS))).toEqual(['incomplete', undefined]);
    expect(await resultOf(graded(87.5, false))).toEqual(['failed', undefined]);
    expect(await resultOf(read(...LESSONS))).toEqual(['failed', undefined]);
    expect(await resultOf(graded(250 / 3, true))).toEqual(['passed', '83.33']);
    for (const record of [EMPTY_PROGRESS, graded(90, false), graded(80, true)])
      expect(await resultOf(record)).toEqual(['passed', '83.33']);
    expect(await resultOf(graded(95, true))).toEqual(['passed', '95']);
  });

  it('can be completed by reading, which a failed exam does not take away', async () => {
    const { resultOf } = lms('reading');
    expect(await resultOf(read('L1.1'))).toEqual(['incomplete', undefined]);
    expect(await resultOf(read(...LESSONS))).toEqual(['completed', undefined]);
    expect(await resultOf(graded(87.5, false))).toEqual(['completed', undefined]);
    expect(await resultOf(graded(80, true))).toEqual(['passed', '80']);
    expect(await lms('reading').resultOf(graded(50, false, read(...LESSONS)))).toEqual([
      'completed',
      undefined,
    ]);
  });

  it('keep what an earlier package reported, except that a pass replaces the score of a failed exam', async () => {
    const completed = lms('exam', { [STATUS]: 'completed' });
    for (const record of [read(...LESSONS), graded(50, false)])
      expect(await completed.resultOf(record)).toEqual(['completed', undefined]);
    const failed = lms('exam', { [STATUS]: 'failed', [SCORE]: '87.5' });
    expect(await failed.resultOf(graded(80, true))).toEqual(['passed', '80']);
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

  it('saves a pass and a better score without any of the optional ones', async () => {
    const optional = ['cmi.core.score.min', 'cmi.core.score.max', 'cmi.core.lesson_mode'];
    const { server, api, launch, refuse, LMSGetValue } = without(...optional);
    api.LMSGetValue = (element) => (optional.includes(element) ? refuse('') : LMSGetValue(element));
    const session = launch(api);
    expect(session.hasCredit).toBe(true);
    for (const percent of [80, 90]) {
      expect(await session.report(graded(percent, true), 'index.html')).toBe(true);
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
  ])('has not saved without the mandatory %s', async (element) => {
    const { api, launch } = without(element);
    expect(await launch(api).report(graded(80, true), 'index.html')).toBe(false);
  });

  it('still gets the result if it refuses the session time', async () => {
    const { server, api, launch } = without('cmi.core.session_time');
    await launch(api).report(graded(80, true), 'index.html');
    expect(server.values[STATUS]).toBe('passed');
  });
});

it('resumes from released suspend data and sends all of it back', async () => {
  const { suspendData } = SECOND_RELEASE.find((sample) => sample.suspendData);
  const { server, launch } = lms('exam', { 'cmi.suspend_data': suspendData });
  const session = launch();
  const record = withSummary(EMPTY_PROGRESS, session.get('cmi.suspend_data'));
  expect(await session.report(record, 'index.html')).toBe(true);
  expect(JSON.parse(server.values['cmi.suspend_data'])).toEqual(JSON.parse(suspendData));
});

it('works with the scorm-again runtime, and finishes with the time spent', async () => {
  let now = 0;
  const api = new Scorm12API({ logLevel: 5 });
  const session = ScormSession.start(api, {
    course: { completion: 'exam', lessons: [] },
    now: () => now,
    probeServer: async () => 'reachable',
    mayUseBeacon: () => false,
  });
  expect(await session.report(graded(80, true), 'index.html')).toBe(true);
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
