import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Results, replayAll } from '#tools/conformance/families.ts';
import { knownDifferences } from '#tools/conformance/known-differences.ts';
import { pageData, readPageData } from '#tools/conformance/page-data.ts';
import { findRegressions, formatRatchet, parseRatchet, raiseRatchet } from '#tools/conformance/ratchet.ts';
import { familyReport, type ScenarioResult } from '#tools/conformance/result.ts';

function result(scenario: string, ...isEqual: readonly boolean[]): ScenarioResult {
  const steps = isEqual.map((equal, index) => ({
    step: index + 1,
    command: 'x',
    expected: 'a',
    actual: equal ? 'a' : 'b',
    isEqual: equal,
  }));
  return { scenario, steps };
}

describe('all recordings, replayed', () => {
  let families: Results['families'] = {};
  beforeAll(() => {
    families = replayAll({ folder: 'tests/recordings', withUpstream: true }).families;
  });

  it('pass at least as many steps as the ratchet requires', () => {
    const ratchet = parseRatchet(readFileSync('tests/conformance/ratchet.json', 'utf8'));
    expect(findRegressions(ratchet, families)).toEqual([]);
  });

  it('differ in exactly the steps listed as known differences', () => {
    const differing = Object.entries(families).flatMap(([family, scenarios]) =>
      familyReport(scenarios).failures.map(({ scenario, step }) => `${family}/${scenario} ${step}`),
    );
    const listed = Object.entries(knownDifferences()).flatMap(([family, entries]) =>
      entries
        .flatMap(({ steps }) => Object.entries(steps))
        .flatMap(([scenario, steps]) => steps.map((step) => `${family}/${scenario} ${step}`)),
    );
    expect(new Set(differing)).toEqual(new Set(listed));
  });

  it('match every observed state of a quorum, and more than 95 % of its command outputs', () => {
    // According to its note, this recording shows a state that never settles.
    const settled = families.quorum.filter(({ scenario }) => scenario !== 'l3-crossed-links');
    const states = settled
      .flatMap(({ steps }) => steps)
      .filter(({ command }) => command.startsWith('observed'));
    expect(states.filter(({ isEqual }) => !isEqual)).toEqual([]);
    const outputs = families.quorum
      .flatMap(({ steps }) => steps)
      .filter(({ command }) => !/^(observed|log) /.test(command));
    expect(outputs.length).toBeGreaterThan(3000);
    expect(outputs.filter(({ isEqual }) => isEqual).length / outputs.length).toBeGreaterThan(0.95);
  });

  it('give the figures that the page /simulation/ shows', () => {
    const published = readPageData();
    const current = pageData(families, knownDifferences(), published);
    expect(published, 'The page is stale. Run: npm run conformance -- --accept').toEqual(current);
  });
});

describe('the ratchet', () => {
  it('finds a scenario that lost steps or is gone', () => {
    const ratchet = { quorum: { a: 2, b: 1, c: 1 } };
    const results = { quorum: [result('a', true, false), result('b', true)] };
    expect(findRegressions(ratchet, results).map(({ scenario, passedNow }) => [scenario, passedNow])).toEqual(
      [
        ['a', 1],
        ['c', 0],
      ],
    );
  });

  it('keeps entries of a family that is not present', () => {
    const ratchet = { 'ha-upstream': { x: 3 } };
    expect(findRegressions(ratchet, { quorum: [] })).toEqual([]);
    expect(raiseRatchet(ratchet, {})).toEqual(ratchet);
  });

  it('only grows, and is written in a stable order', () => {
    const ratchet = { quorum: { b: 2 } };
    const grown = raiseRatchet(ratchet, { quorum: [result('b', true, false), result('a', true)] });
    expect(grown).toEqual({ quorum: { a: 1, b: 2 } });
    expect(formatRatchet(grown)).toBe('{\n  "quorum": {\n    "a": 1,\n    "b": 2\n  }\n}\n');
  });

  it('refuses a damaged file', () => {
    expect(() => parseRatchet('{"quorum": {"a": "all"}}')).toThrow();
  });
});
