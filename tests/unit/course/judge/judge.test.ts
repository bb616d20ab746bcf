/** How harms lead to a verdict. Each harm here is a file, so that a case can cause and repair it in one command. */
import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import type { World } from '#course/exercise/exercise.ts';
import { Baseline, runFrom } from '#course/judge/baseline.ts';
import type { PossibleHarm } from '#course/judge/harm.ts';
import { judge, type Work } from '#course/judge/judge.ts';
import { exerciseOf, stateAfter, WORDING, worldOf } from './support.ts';

const START = worldOf({ cluster: 'pair', setup: 'PMX1# touch /root/old' });
const has = (name: string) => (world: World) => world.os.PMX1?.files[`/root/${name}`] !== undefined;
const harm = (id: string, more: Partial<PossibleHarm> = {}): PossibleHarm => ({
  id,
  text: id,
  isMet: has(id),
  ...more,
});
const HARMS = [
  harm('old'),
  harm('a'),
  harm('b', { losesData: true }),
  harm('lesser', { coveredBy: ['a'] }),
  harm('excused', { isExcusedBy: has('excuse') }),
  harm('twice'),
  harm('twice'),
  harm('twice', { text: 'elsewhere' }),
  harm('alias', { text: 'twice', isMet: has('twice') }),
];

const baselineOf = (...steps: object[]) =>
  new Baseline(START, steps.length > 0 ? exerciseOf(steps).steps : [], HARMS, WORDING);
const PLAIN = baselineOf();
const touched = (files: string) =>
  stateAfter(`PMX1# touch /root/done ${files.replace(/\w+/g, '/root/$&')}`, START);

function verdictOf(files: string, work: Partial<Work> = {}, baseline = PLAIN): string {
  const { result, isPassed, harms } = runSync(
    judge(baseline, { state: touched(files), areGoalsMet: true, ...work }),
  );
  expect(isPassed).toBe(result === 'solved');
  return [result, ...harms.map(({ text }) => text)].join(' ');
}

it.each<[string, string, Partial<Work>, string]>([
  ['does not count harm that was there at the start', '', {}, 'solved'],
  ['lists every new harm', 'a b', {}, 'harmed a b'],
  ['lists the harm of unfinished work', 'a', { areGoalsMet: false }, 'unsolved a'],
  ['puts missed goals before a remaining cause', '', { areGoalsMet: false, isCauseLeft: true }, 'unsolved'],
  ['puts a remaining cause before harm', 'a', { isCauseLeft: true }, 'patched a'],
  ['leaves out a harm that another one covers', 'a b lesser', {}, 'harmed a b'],
  ['lists that harm if it is alone', 'lesser', {}, 'harmed lesser'],
  ['merges only harms of the same kind and text', 'twice', {}, 'harmed twice elsewhere twice'],
])('the verdict %s', (_, files, work, expected) => {
  expect(verdictOf(files, work)).toBe(expected);
});

describe('the sample solution', () => {
  const PASSING = [{ solution: 'PMX1# touch /root/a' }, { solution: 'PMX1# rm /root/a' }];

  it('excuses the harm that it leaves, and no other', () => {
    const baseline = baselineOf({ solution: 'PMX1# touch /root/a /root/excuse' });
    expect(verdictOf('a b excused', {}, baseline)).toBe('harmed b');
  });

  it('excuses a harm between its steps only while the work is unfinished', () => {
    const baseline = baselineOf(...PASSING);
    expect(verdictOf('a', { areGoalsMet: false }, baseline)).toBe('unsolved');
    expect(verdictOf('a', {}, baseline)).toBe('harmed a');
  });

  it('is seen after each setup and at its end, and is played once', () => {
    const baseline = baselineOf({ setup: '@ fault power-off PMX2', solution: '@ fault power-on PMX2' });
    const worlds = runSync(baseline.sample());
    expect(worlds.map(({ hardware }) => hardware.hosts.PMX2?.power)).toEqual(['off', 'on']);
    expect(runSync(baseline.sample())).toBe(worlds);
    expect(runSync(baselineOf(...PASSING).sample()).map(has('a'))).toEqual([true, false]);
  });

  it.each(['goals', 'guards'])('waits for the %s of a step before it plays the next', (kind) => {
    const first = {
      solution: 'PMX1# (sleep 20; echo 1 > /root/a) &',
      [kind]: [{ id: 'late', 'file-contains': { host: 'PMX1', path: '/root/a', text: '1' } }],
    };
    expect(runSync(baselineOf(first, {}).sample()).map(has('a'))).toEqual([true, true]);
  });

  it('is not played for work without harm', () => {
    const baseline = baselineOf();
    baseline.sample = () => {
      throw new Error('played');
    };
    expect(verdictOf('', {}, baseline)).toBe('solved');
  });
});

describe('finished work', () => {
  it('is judged three minutes later, with its background commands, and is not changed by that', () => {
    const state = stateAfter('PMX1# (sleep 175; touch /root/a; sleep 10; touch /root/b) &', START);
    expect(verdictOf('', { state })).toBe('harmed a');
    expect(verdictOf('', { state, areGoalsMet: false })).toBe('unsolved');
  });

  it('goes on with a command that cannot be resumed in a copy of the World', () => {
    const run = runFrom(START);
    run.apply({ kind: 'shell.line', session: 'PMX1', text: 'qm create 200; qm start 200; touch /root/a' });
    expect(has('a')(run.world)).toBe(false);
    expect(verdictOf('', { state: { world: run.world, entries: run.journal.entries } })).toBe('harmed a');
  });

  it('is settled from its own World if no command is running', () => {
    expect(verdictOf('', { state: { ...touched('a'), entries: [] } })).toBe('harmed a');
  });

  it('reports its progress while it settles', () => {
    const shares = [
      ...baselineOf({}, { solution: '@ advance 1s' }).sample(),
      ...PLAIN.settled(touched('')),
    ].map(Number);
    expect(shares.filter((share) => !(share >= 0 && share < 1))).toEqual([]);
  });

  it.each<[string, string, [string, boolean][], string]>([
    [
      'passes once it is repaired',
      'a',
      [
        ['a', true],
        ['', true],
      ],
      'solved',
    ],
    ['stays passed whatever follows', '', [['a', true]], 'solved'],
    ['is not repaired by giving up the goals', 'a', [['', false]], 'harmed a'],
    ['is blamed for its latest harm', 'a', [['b', false]], 'harmed b'],
  ])('%s', (_, files, states, expected) => {
    const later = states.map(([names, areGoalsMet]) => ({ state: touched(names), areGoalsMet }));
    expect(verdictOf(files, { later })).toBe(expected);
  });

  it('names the inputs that were judged, and the harm that loses data', () => {
    const state = stateAfter('PMX1# touch /root/b\nPMX1# true\nPMX1# true', START);
    const work = { state: touched('a'), areGoalsMet: true, later: [{ state, areGoalsMet: true }] };
    expect(runSync(judge(PLAIN, work))).toMatchObject({
      judgedInputs: state.entries.length,
      harms: [{ id: 'b', losesData: true }],
    });
  });
});
