import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { EMPTY_PROGRESS, mergeProgress } from '#course/progress/saved-progress.ts';
import { bestExam } from '#course/progress/standing.ts';
import { summarize, withSummary } from '#course/progress/summary.ts';
import { graded, LESSONS, lms, read, SCORE, STATUS } from './test-lms.ts';

const passed = graded(87.5, true);
const ARRIVED = {
  [STATUS]: 'passed',
  [SCORE]: '87.5',
  'cmi.core.score.min': '0',
  'cmi.core.score.max': '100',
  'cmi.suspend_data': summarize(passed),
  'cmi.core.lesson_location': 'exam.html',
};

/** A session that has saved its start. */
async function started() {
  const moodle = lms();
  const api = moodle.runtime();
  const session = moodle.launch(api);
  expect(await session.report(EMPTY_PROGRESS, 'exam.html')).toBe(true);
  return { ...moodle, api, session, reportPass: () => session.report(passed, 'exam.html') };
}

it('has a runtime that confirms a lost commit and does not repeat it, as Moodle does', async () => {
  const { server, api } = await started();
  server.isDown = true;
  api.LMSSetValue(STATUS, 'passed');
  expect(api.LMSCommit()).toBe('true');
  server.isDown = false;
  api.LMSSetValue(STATUS, 'passed');
  expect([api.LMSCommit(), server.values[STATUS]]).toEqual(['true', 'incomplete']);
});

describe('in an outage', () => {
  it('a pass is held back, and arrives when the server is back', async () => {
    const { server, api, reportPass } = await started();
    server.isDown = true;
    expect([await reportPass(), await reportPass()]).toEqual([false, false]);
    expect(api.LMSGetValue(STATUS)).toBe('incomplete');
    server.isDown = false;
    expect(await reportPass()).toBe(true);
    expect(server.values).toMatchObject(ARRIVED);
    expect(server.history.map((values) => values[STATUS])).not.toContain('completed');
  });

  it('a lesson that was read arrives without a further change', async () => {
    const { server, session } = await started();
    server.isDown = true;
    expect(await session.report(read('L1.1'), 'exam.html')).toBe(false);
    server.isDown = false;
    expect(await session.report(read('L1.1'), 'exam.html')).toBe(true);
    expect(server.values['cmi.suspend_data']).toBe(summarize(read('L1.1')));
  });

  it('a held pass arrives at the next launch', async () => {
    const { server, session, launch, reportPass } = await started();
    server.isDown = true;
    await reportPass();
    session.finish(passed, 'exam.html');
    server.isDown = false;
    expect(await launch().report(passed, 'exam.html')).toBe(true);
    expect(server.values).toMatchObject(ARRIVED);
  });
});

describe('on a hidden page', () => {
  it('a pass is sent, but confirmed only when the page is visible again', async () => {
    const { server, reportPass } = await started();
    server.isPageHidden = true;
    expect([await reportPass(), await reportPass()]).toEqual([false, false]);
    expect(server.values).toMatchObject({ [STATUS]: 'passed', [SCORE]: '87.5' });
    expect(server.history.map((values) => values[STATUS])).not.toContain('completed');
    server.isPageHidden = false;
    expect(await reportPass()).toBe(true);
    expect(server.values).toMatchObject(ARRIVED);
  });

  it('a pass that is rejected after a new login stays unconfirmed, and arrives at the next launch', async () => {
    const { server, session, launch, reportPass } = await started();
    server.login++;
    for (const isHidden of [true, false, true, true, false]) {
      server.isPageHidden = isHidden;
      expect(await reportPass()).toBe(false);
    }
    session.finish(passed, 'exam.html');
    expect(server.values[STATUS]).toBe('incomplete');
    expect(await launch().report(passed, 'exam.html')).toBe(true);
    expect(server.values).toMatchObject(ARRIVED);
  });
});

describe.each(['refused', 'lost', 'unanswered'] as const)('after a commit that is %s', (outcome) => {
  it.each([
    ['progress', [outcome]],
    ['result', ['ok', outcome]],
  ] as const)('the %s is sent again', async (_part, outcomes) => {
    const { server, reportPass } = await started();
    server.outcomes = [...outcomes];
    expect(await reportPass()).toBe(false);
    server.isDown = false;
    expect(await reportPass()).toBe(true);
    expect(server.values).toMatchObject(ARRIVED);
  });

  it('the result is sent again after a reload of the launch page', async () => {
    const { server, api, session, launch, reportPass } = await started();
    server.outcomes = ['ok', outcome];
    await reportPass();
    session.finish(passed, 'exam.html');
    server.isDown = false;
    expect(await launch(api).report(passed, 'exam.html')).toBe(true);
    expect(server.values).toMatchObject(ARRIVED);
  });

  it('progress and the held result are sent when the course closes', async () => {
    const { server, session, launch, reportPass } = await started();
    server.outcomes = [outcome];
    await reportPass();
    server.isDown = false;
    session.finish(passed, 'other.html');
    expect(server.values[STATUS]).toBe('passed');
    const next = launch();
    expect(next.lastPage).toBe('other.html');
    expect(bestExam(withSummary(EMPTY_PROGRESS, next.get('cmi.suspend_data')))?.percent).toBe(87.5);
  });
});

it.each([87.5, 100])('replaces the interim value of the score %d at the next launch', async (percent) => {
  const { server, session, launch } = await started();
  const record = graded(percent, true);
  for (const outcomes of [
    ['ok', 'lost'],
    ['ok', 'unanswered'],
  ] as const) {
    Object.assign(server, { outcomes: [...outcomes], isDown: false });
    expect(await session.report(record, 'exam.html')).toBe(false);
  }
  expect(Math.abs(Number(server.values[SCORE]) - percent)).toBeCloseTo(0.001, 6);
  // With this status, the pass itself is no reason to send the score.
  server.values[STATUS] = 'passed';
  server.isDown = false;
  expect(await launch().report(record, 'exam.html')).toBe(true);
  expect(server.values[SCORE]).toBe(String(percent));
});

it('sends a pass when the course closes during the check, and nothing afterwards', async () => {
  const { server, session, launch, reportPass } = await started();
  const check = Promise.withResolvers<'reachable'>();
  server.check = vi.fn(() => check.promise);
  const pending = reportPass();
  await vi.waitUntil(() => vi.mocked(server.check).mock.calls.length > 0);
  session.finish(passed, 'exam.html');
  expect(server.values).toMatchObject({ [STATUS]: 'passed', [SCORE]: '87.5' });
  expect(launch().lastPage).toBe('exam.html');
  const commits = server.history.length;
  check.resolve('reachable');
  await pending;
  expect(server.history).toHaveLength(commits);
});

it('saves the latest of several reports that overlap', async () => {
  const { server, session, reportPass } = await started();
  const first = session.report(read('L1.1'), 'lesson.html');
  await Promise.resolve();
  expect(await Promise.all([first, reportPass()])).toEqual([true, true]);
  expect(server.values).toMatchObject(ARRIVED);
});

it('sends a pass although the check never works, without claiming that it is saved', async () => {
  const { server, reportPass } = await started();
  server.check = async () => 'unknown';
  expect([await reportPass(), await reportPass()]).toEqual([false, false]);
  expect(server.values).toMatchObject({ [STATUS]: 'passed', [SCORE]: '87.5' });
  expect(server.history.map((values) => values[STATUS])).not.toContain('completed');
});

it('confirms a pass again in an LMS that refuses to lower a status', async () => {
  const { server, api, reportPass } = await started();
  const { LMSSetValue } = api;
  api.LMSSetValue = (element, value) => (value === 'completed' ? 'false' : LMSSetValue(element, value));
  server.outcomes = ['ok', 'unanswered'];
  expect(await reportPass()).toBe(false);
  server.isDown = false;
  expect(await reportPass()).toBe(true);
});

it('has not saved a value that the API does not accept', async () => {
  expect(await lms().launch().report(passed, 'x'.repeat(300))).toBe(false);
});

it('never reports a save that the server lacks, and never claims or takes away a pass', async () => {
  const RANKS = [undefined, 'incomplete', 'failed', 'completed', 'passed'];
  const step = fc.record({
    outcomes: fc.array(fc.constantFrom('ok', 'ok', 'refused', 'unanswered', 'lost'), { maxLength: 4 }),
    isDown: fc.constantFrom(false, false, false, true),
    isPageHidden: fc.constantFrom(false, false, true),
    hasNewLogin: fc.constantFrom(false, false, false, false, true),
    action: fc.constantFrom('read', 'fail', 'pass', 'page', 'retry', 'reset', 'reload', 'launch', 'crash'),
    number: fc.integer({ min: 0, max: 4 }),
  });
  const check = async (completion, steps) => {
    const { server, runtime, launch } = lms(completion);
    let api = runtime();
    let apiLogin = server.login;
    let session = launch(api);
    let record = EMPTY_PROGRESS;
    let page = '0.html';
    let bestPass = 0;
    const expectArrived = () => {
      const exam = bestExam(record);
      const isRead = completion === 'reading' && LESSONS.every((id) => record.sections.lessons?.[id]);
      const earned = exam?.isPassed ? 4 : isRead ? 3 : exam ? 2 : 1;
      expect(RANKS.indexOf(server.values[STATUS])).toBeGreaterThanOrEqual(earned);
      if (exam?.isPassed) expect(Number(server.values[SCORE])).toBeGreaterThanOrEqual(exam.percent);
      expect(server.values['cmi.suspend_data']).toBe(summarize(record));
      expect(server.values['cmi.core.lesson_location']).toBe(page);
    };
    for (const { outcomes, isDown, isPageHidden, hasNewLogin, action, number } of steps) {
      Object.assign(server, { outcomes: [...outcomes], isDown, isPageHidden });
      if (hasNewLogin) server.login++;
      if (action === 'read') record = mergeProgress(record, read(LESSONS[number % 2]));
      if (action === 'fail') record = graded(87.5, false, record);
      if (action === 'pass') record = graded(80 + 5 * number, true, record);
      if (action === 'pass') bestPass = Math.max(bestPass, 80 + 5 * number);
      if (action === 'page') page = `${number}.html`;
      if (action === 'reset') record = EMPTY_PROGRESS;
      if (action === 'reload' || action === 'launch') session.finish(record, page);
      if (action === 'launch' || action === 'crash') [api, apiLogin] = [runtime(), server.login];
      if (['reload', 'launch', 'crash'].includes(action)) session = launch(api);
      if (await session.report(record, page)) expectArrived();
      expect(Math.round(Number(server.values[SCORE] ?? 0))).toBeLessThanOrEqual(bestPass);
      if (bestPass === 0 && completion === 'exam')
        expect(RANKS.indexOf(server.values[STATUS])).toBeLessThan(3);
    }
    Object.assign(server, { outcomes: [], isDown: false, isPageHidden: false });
    if (apiLogin !== server.login) session = launch();
    expect(await session.report(record, page)).toBe(true);
    expectArrived();
    const statuses = server.history.map((values) => values[STATUS]);
    const sincePass = statuses.includes('passed') ? statuses.slice(statuses.indexOf('passed')) : [];
    expect(sincePass.filter((status) => status !== 'passed' && status !== 'completed')).toEqual([]);
    const scores = server.history.map((values) => Math.round(Number(values[SCORE] ?? 0)));
    // A pass may replace the score of any other status, even with a lower one.
    expect(scores.filter((score, at) => statuses[at - 1] === 'passed' && score < scores[at - 1])).toEqual([]);
  };
  const property = fc.property(
    fc.constantFrom('exam', 'reading'),
    fc.array(step, { size: 'medium', maxLength: 30 }),
    check,
  );
  await fc.assert(property, { numRuns: 300 });
});
