import { describe, expect, it } from 'vitest';
import { plainText } from '#course/assignment/plain-text.ts';
import { toReceivedHandIn } from '#course/assignment/received.ts';
import { gradedJournal, missedItems, rowsOf, scoreOf, totalOf } from '#course/assignment/table.ts';
import { ASSIGNMENT, gradesOf, handInOf, resultOf } from './class-results.ts';

const { tasks } = ASSIGNMENT;

describe('the rows', () => {
  const rows = (...names: string[]) =>
    rowsOf(
      names.map((name, handedInAt) => toReceivedHandIn('a.json', handInOf(name, { handedInAt }))),
      'de',
    ).map(({ received, hasNamesake }) => `${received.name}${hasNamesake ? '!' : ''}`);

  it('are sorted by name, using the locale and numeric order', () => {
    expect(rows('Zoe', 'PC 10', 'Özlem', 'PC 2', 'ada')).toEqual(['ada', 'Özlem', 'PC 2', 'PC 10', 'Zoe']);
  });

  it('keep and mark hand-ins with the same name, the earliest first', () => {
    const again = 'ju\u0308rgen  WEISS\u200b';
    expect(rows('Jürgen Weiß', 'Jurgen Weiß', again)).toEqual(['Jurgen Weiß', 'Jürgen Weiß!', `${again}!`]);
  });

  it('strip invisible and bidirectional control characters from names', () => {
    expect(['\u202eAda', '\u200b'].map(plainText)).toEqual(['Ada', '\ufffd']);
  });
});

it('scores only checked tasks, and only once all are graded', () => {
  const results = [resultOf('t1', 'reported'), resultOf('t2', 'passed'), resultOf('t3', 'cannot-tell')];
  expect(scoreOf(tasks, gradesOf(...results))).toEqual({ passed: 1, total: 2 });
  expect(scoreOf(tasks, gradesOf(...results.slice(0, 2)))).toBeUndefined();
});

describe('a class', () => {
  const all = [
    gradesOf(resultOf('t2', 'passed', '+++', { help: { hints: 2 } }), resultOf('t1', 'reported')),
    gradesOf(resultOf('t2', 'not-passed', '+-.', { harms: [{ id: 'lost', text: 'Lost' }] })),
    gradesOf(resultOf('t2', 'not-passed', '--.', { help: { hints: 0 }, harms: [] })),
    gradesOf(resultOf('t2', 'not-begun', '---')),
    gradesOf(),
  ];

  it('has totals for each task', () => {
    expect(totalOf(tasks[1], all)).toEqual({ graded: 4, passed: 1, helped: 1, harmed: 1 });
    expect(totalOf(tasks[0], all)).toMatchObject({ graded: 1, passed: 1 });
  });

  it('counts a goal as missed only for learners who reached it', () => {
    expect(missedItems(tasks, all)).toMatchObject([
      { id: 'g2', missed: 2, of: 3 },
      { id: 'g1', missed: 1, of: 3 },
    ]);
  });
});

it('opens a journal only as far as it was graded', () => {
  const entries = [10, 20, 30].map((atMs) => ({ atMs, input: { kind: 'any' } }));
  const opened = (note?: object) =>
    gradedJournal({ entries, endMs: 99 }, resultOf('t2', 'passed', '', { note }));
  expect(opened()).toEqual({ entries, endMs: 99 });
  expect(opened({ reason: 'bad-input', position: 1 })).toEqual({ entries: [entries[0]], endMs: 20 });
  expect(opened({ reason: 'too-long', position: 3 })).toEqual({ entries, endMs: 30 });
});
