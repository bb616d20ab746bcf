import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import de from '#content/i18n/conformance.de.json' with { type: 'json' };
import en from '#content/i18n/conformance.en.json' with { type: 'json' };
import { describeDifference } from '#site/conformance/data.ts';
import { DIFFERENCE_KINDS } from '#site/conformance/schema.ts';
import { pageData, readPageData } from '#tools/conformance/page-data.ts';
import { parseRatchet } from '#tools/conformance/ratchet.ts';

const published = readPageData();
const family = (data, name) => data.families.find((one) => one.name === name);
const output = { difference: ' |pool: tank\n-|DEGRADED\n+|ONLINE' };
const step = (number, isEqual) => ({ step: number, command: 'zpool status', isEqual, output });

describe('the data of the page /simulation/', () => {
  it('counts a run and takes examples from it', () => {
    const results = { zfs: [{ scenario: 'a', steps: [step(1, true), step(2, false), step(3, false)] }] };
    const known = {
      zfs: [
        { id: 'state', kind: 'result', steps: { a: [2, 3] } },
        { id: 'size', kind: 'amount', steps: { a: [3] } },
        { id: 'fixed', kind: 'result', steps: { a: [1] } },
      ],
    };
    const data = pageData(results, known, published);
    expect(family(data, 'zfs')).toMatchObject({ scenarios: 1, scenariosPassed: 0, steps: 3, stepsPassed: 1 });
    const example = { command: 'zpool status', lines: ['  pool: tank', '- DEGRADED', '+ ONLINE'] };
    expect(data.differences).toEqual([
      { id: 'state', family: 'zfs', kind: 'result', steps: 2, example },
      { id: 'size', family: 'zfs', kind: 'amount', steps: 1 },
    ]);
  });

  it('keeps earlier figures only for the upstream HA cases, and only when they are absent', () => {
    const without = pageData({}, {}, published);
    expect(family(without, 'ha-upstream')).toEqual(family(published, 'ha-upstream'));
    expect(family(without, 'zfs').steps).toBe(0);
    const results = { 'ha-upstream': [{ scenario: 'a', steps: [step(1, false)] }] };
    expect(family(pageData(results, {}, published), 'ha-upstream')).toMatchObject({
      steps: 1,
      stepsPassed: 0,
    });
  });

  it('agrees with the ratchet about the upstream HA cases', () => {
    const ratchet = parseRatchet(readFileSync('tests/conformance/ratchet.json', 'utf8'));
    expect(family(published, 'ha-upstream').scenariosPassed).toBe(Object.keys(ratchet['ha-upstream']).length);
  });
});

describe.each([
  ['de', de, 'content/docs/simulation.mdx'],
  ['en', en, 'content/docs/en/simulation.mdx'],
])('the page /simulation/ (%s)', (lang, texts, file) => {
  const page = readFileSync(file, 'utf8');

  it('describes every known difference and no other', () => {
    const keys = Object.keys(texts).filter((key) => key.startsWith('difference.'));
    expect(keys.sort()).toEqual(published.differences.map(({ id }) => `difference.${id}`).sort());
    expect(() => describeDifference(lang, 'new')).toThrow('has no "difference.new"');
    for (const kind of DIFFERENCE_KINDS) expect(page).toContain(`<KnownDifferences of="${kind}" />`);
  });

  it('contains no hard-coded numbers', () => {
    expect([page, ...Object.values(texts)].join('\n').match(/\b\d.*/g)).toBeNull();
  });
});
