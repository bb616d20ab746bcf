import { describe, expect, it } from 'vitest';
import { fill, valuesOf } from '#course/quiz/template.ts';
import { TEMPLATES } from '#course/quiz/templates/index.ts';
import { decodeRun } from '#course/run/saved-run.ts';

const variantsOf = (name: string) =>
  Array.from({ length: TEMPLATES[name].variants }, (_, at) => valuesOf('M1-Q1', TEMPLATES[name], at));

describe('fill', () => {
  it('formats numbers in texts and keeps them as numbers elsewhere', () => {
    const data = { value: '{n}', why: { de: '{n} h, {who}', en: '{n} h, {who}' } };
    expect(fill(data, { n: 1234.5, who: { de: 'Gast', en: 'guest' } })).toEqual({
      value: 1234.5,
      why: { de: '1.234,5 h, Gast', en: '1,234.5 h, guest' },
    });
  });

  it('names a missing value', () => expect(() => fill({ en: '{x}' }, {})).toThrow('no value {x}'));
});

// The arithmetic that each explanation asks the learner to do.
it.each([
  ['yearly-minutes', (v) => (100 - v.goal) * 5256, 0.06],
  ['monthly-minutes', (v) => (100 - v.goal) * 438, 0.06],
  ['availability-from-repair', (v) => (100 * v.mttf) / (v.mttf + v.mttr), 0.0001],
  ['required-mttr', (v) => v.mttf * v.share, 0.06],
  ['failovers-in-budget', (v) => Math.floor(v.budget / v.seconds), 0],
  ['series', (v) => (v.firewall * v.server * v.database) / 1e4, 0.006],
  ['parallel', (v) => 100 - ((100 - v.first) * (100 - v.second)) / 100, 0.0001],
  ['common-cause', (v) => v.shared, 1],
  ['pre-copy', (v) => v.ram / (v.bandwidth - v.dirty), 0.06],
  ['read-error', (v) => 100 * (1 - Math.exp(-v.read * 0.008)), 0.06],
  ['raidz-usable', (v) => (v.raw * v.efficiency) / 100 - 0.125, 0.1],
  ['slop', (v) => Math.min(v.size * 32, 128), 0],
])('%s agrees with its explanation', (name, compute, tolerance) => {
  for (const values of variantsOf(name))
    expect(Math.abs(compute(values) - values.answer)).toBeLessThanOrEqual(tolerance);
});

const outcome = (values) => ['isFirst', 'isSecond', 'isBoth', 'isNeither'].find((name) => values[name]);

it('a partition has quorum exactly if it has the majority', () => {
  for (const v of variantsOf('partition-quorum'))
    expect([v.isFirst, v.isSecond]).toEqual([v.first >= v.quorum, v.second >= v.quorum]);
});

it.each([
  ['qdevice-quorum', 'QDevice loses', 'isBoth'],
  ['qdevice-quorum', 'Corosync cables', 'isFirst'],
  ['qdevice-quorum', 'all network cables', 'isSecond'],
  ['qdevice-quorum', 'a minute later', 'isNeither'],
  ['failover-place', 'Corosync cables', 'isFirst'],
  ['failover-place', 'all network cables', 'isSecond'],
  ['failover-place', 'a minute later', 'isNeither'],
])('%s after “%s” is %s, with a link that opens', (name, words, expected) => {
  const values = variantsOf(name).find(({ event }) => event.en.includes(words));
  expect(outcome(values)).toBe(expected);
  expect(decodeRun(values.watch.replace('#?sandbox=run:', '')).ok).toBe(true);
});
