import { describe, expect, it } from 'vitest';
import { startOf } from '#widgets/study/grading/grading.ts';
import { grade, materialOf, openDrill, play, statuses } from './grading.ts';

describe('a drill', async () => {
  const { task, incident } = await openDrill('replication-1');
  const { start, step, cause, trap, names } = incident;
  const fix = [...step.solution, { kind: 'until', conditions: step.goals }];
  const solved = await play(start, fix);

  it('has the Start of its case', async () => {
    expect(startOf(await materialOf([task]), 't1')).toEqual(start);
  });

  it('shows the cause and the help beside the verdict', async () => {
    const results = await grade(
      task,
      { ...solved, cause: cause.id, help: { hints: 2 } },
      { ...solved, cause: 'other' },
      { ...(await play(start)), cause: cause.id },
      solved,
    );
    expect(results.map(({ status, isCauseRight, help }) => [status, isCauseRight, help])).toEqual([
      ['passed', true, { hints: 2 }],
      ['passed', false, {}],
      ['not-passed', true, {}],
      ['passed', undefined, {}],
    ]);
  });

  it('shows the harm of its trap', async () => {
    const [{ harms }] = await grade(task, await play(start, trap.script, '@ advance 3m'));
    expect(harms.map(({ id }) => id)).toContain(trap.harm);
  });

  it('is graded on the state at the end of its journal', async () => {
    const work = await play(start, fix, `@ fault power-off ${names.a}\n@ advance 1m`);
    expect(statuses(await grade(task, work))).toEqual(['not-passed']);
  });

  it('cannot be graded if its journal is too long to replay', async () => {
    const { entries, endMs } = solved.journal;
    const loop = {
      atMs: endMs,
      input: { kind: 'shell.line', session: names.a, text: 'while :; do :; done' },
    };
    const results = await grade(task, { journal: { entries: [...entries, loop], endMs: 8e15 } });
    expect(results).toMatchObject([{ status: 'cannot-tell', note: { reason: 'too-long' } }]);
  });

  it.each([
    { kind: 'hardware.fault', fault: { kind: 'heal' } },
    { kind: 'guests.kill', host: names.a, vmid: names.vm },
  ])('stops at $kind, which its page cannot send', async (input) => {
    const entries = [{ atMs: 0, input }, ...solved.journal.entries];
    const [result] = await grade(task, { journal: { ...solved.journal, entries } });
    expect(result).toMatchObject({ status: 'not-passed', note: { reason: 'forbidden-input', position: 0 } });
  });

  it('cannot be graded if the case does not exist', async () => {
    const results = await grade({ ...task, case: 7 }, solved);
    expect(results).toMatchObject([{ status: 'cannot-tell', note: { reason: 'unknown-task' } }]);
  });
});

it('does not let a dead node be switched on', async () => {
  const { task, incident } = await openDrill('service-down-1');
  const work = await play(incident.start, `@ fault power-on ${incident.deadNode}\n@ advance 10m`);
  expect(await grade(task, work)).toMatchObject([
    { status: 'not-passed', note: { reason: 'forbidden-input' } },
  ]);
});

it('lists an unrepaired part of the cause as a missed item', async () => {
  const { task, incident } = await openDrill('storage-2');
  const [{ items }] = await grade(task, await play(incident.start));
  const left = items.filter(({ id }) => id.includes('/remains.'));
  expect(left.map(({ isMet }) => isMet)).toEqual([false]);
  expect(left[0].text).not.toBe(incident.remains[0].text);
});
