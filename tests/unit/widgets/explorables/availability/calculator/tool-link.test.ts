import { assert, describe, expect, it } from 'vitest';
import { evaluateDiagram } from '#availability/evaluate.ts';
import { readDiagram } from '#course/models/block-diagram/notation.ts';
import {
  type CalculatorState,
  ownBaseline,
  toggleOffer,
} from '#widgets/explorables/availability/calculator/comparison.ts';
import { applyEntry } from '#widgets/explorables/availability/calculator/entry.ts';
import { isSameCalculation } from '#widgets/explorables/availability/calculator/fields.ts';
import { calculatorCodec, calculatorPresets } from '#widgets/explorables/availability/calculator/settings.ts';
import { chainUrl, toolCodec } from '#widgets/explorables/availability/calculator/tool-link.ts';
import { embedCode } from '#widgets/ui/frame/embed-code.ts';
import {
  expandShortForm,
  formatFragment,
  fragmentTo,
  parseFragment,
  readPart,
  shorten,
} from '#widgets/ui/frame/fragment.ts';
import { fieldsOf, LINKS, SEVENTH_RELEASE, SIXTH_RELEASE } from '../../../../../released/samples.ts';

const { server } = calculatorPresets;
const codec = toolCodec('calculator', server);
const withGoal = (value: number, state = server) => applyEntry(state, { of: 'availability', value });

function open(hash: string) {
  const part = readPart(expandShortForm(parseFragment(hash), codec.shortForm), 'calculator');
  return part.kind === 'fields' ? codec.decode(part.fields) : undefined;
}

const linkOf = (state: CalculatorState) =>
  formatFragment(shorten(parseFragment(fragmentTo('calculator', codec.encode(state))), codec.shortForm));

describe('a short link', () => {
  it.each(['99.95', '99,95', '99.95%', '99,95%25', '99%2C95', '99.95%20%', '99.950', '0.9995', '99.95).'])(
    '#%s opens 99.95 % as an entry',
    (anchor) => {
      expect(open(`#${anchor}`)).toEqual({
        ...server,
        sought: 'mttr',
        goal: 0.9995,
        entered: 'availability',
      });
    },
  );

  it.each(SIXTH_RELEASE.filter(({ link }) => link?.includes('#99')))(
    'the released $name opens',
    ({ link = '' }) => {
      expect(open(new URL(link, 'http://localhost').hash)?.goal).toBeCloseTo(0.99947, 10);
    },
  );

  it.each(['100', '0', '999', '9.9.9'])('#%s is damaged', (anchor) => {
    expect(open(`#${anchor}`)).toBeNull();
  });

  it.each(['', '_top', 'calculator', '3-nodes'])('#%s is an ordinary anchor', (anchor) => {
    expect(open(`#${anchor}`)).toBeUndefined();
  });

  it('is written for an availability alone, whatever came before', () => {
    expect(linkOf(withGoal(0.9995))).toBe('#99.95');
    expect(linkOf(withGoal(0.99999, withGoal(0.9)))).toBe('#99.999');
  });

  it('does not replace a heading or the settings of another widget', () => {
    const fragment = parseFragment(fragmentTo('calculator', codec.encode(withGoal(0.9995))));
    for (const more of [{ anchor: 'top' }, { parts: new Map([...fragment.parts, ['other', 'a:1']]) }])
      expect(shorten({ ...fragment, ...more }, codec.shortForm)).toEqual({ ...fragment, ...more });
  });

  it('is kept in the embed code', () => {
    const link = 'https://example.org/en/tools/availability-calculator/#99.95';
    expect(embedCode({ lang: 'en', id: 'calculator', title: '', link, height: 1 })).toContain(
      '/en/embed/calculator/#99.95"',
    );
  });
});

it.each<CalculatorState>([
  server,
  withGoal(0.005),
  withGoal(0.995433789954338),
  toggleOffer(server, 'mttr'),
  { ...withGoal(0.999), year: 'leap', convention: 'cycle' },
  { ...withGoal(0.999), service: { text: 'Mo–Fr 8:30–18, Sa 9–13', weekHours: 51.5, days: 6 } },
  applyEntry(withGoal(0.999), { of: 'mttr', value: { value: 4, unit: 'h' } }),
])('a link restores the calculation and carries no earlier value (%#)', (state) => {
  const opened = open(linkOf(state));
  assert(opened);
  expect(isSameCalculation(opened, state)).toBe(true);
  expect([opened.year, opened.service]).toEqual([state.year, state.service]);
  expect(linkOf(state)).not.toMatch(/before|offer/);
});

it.each(LINKS.filter(({ id }) => id === 'calculator'))(
  'the released link $name opens unchanged',
  (sample) => {
    const opened = codec.decode(fieldsOf(sample));
    assert(opened);
    // Since 0.6.0, the tool leaves out the calculated field, and options that have their default.
    const writer = [...SIXTH_RELEASE, ...SEVENTH_RELEASE].includes(sample)
      ? codec
      : calculatorCodec('calculator', server);
    expect(writer.encode(opened)).toEqual(fieldsOf(sample));
  },
);

it('compares only with values that the user gave', () => {
  const slower = applyEntry(server, { of: 'mttr', value: { value: 24, unit: 'h' } });
  for (const state of [withGoal(0.999), slower, withGoal(0.999, slower), toggleOffer(server, 'mtbf')])
    expect(ownBaseline(state, server)).toBeUndefined();
  expect(ownBaseline(withGoal(0.9995, withGoal(0.999)), server)?.goal).toBe(0.999);
  expect(ownBaseline(toggleOffer(slower, 'mtbf'), server)?.mttr.value).toBe(24);
});

it('links to a chain that ends with the calculated availability', () => {
  const part = readPart(
    parseFragment(new URL(chainUrl('en', 0.0001), 'https://example.org').hash),
    'block-builder',
  );
  assert(part.kind === 'fields');
  const chain = readDiagram(part.fields.blocks ?? '');
  assert(chain);
  expect(evaluateDiagram(chain).availability).toBeCloseTo(0.995 * 0.999 * 0.9999, 12);
});
