import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { VIEWS } from '../../../../src/site/figures/small/availability/views.tsx';
import { renderedStates } from './rendered-states.tsx';

describe.each(LANGUAGES)('the availability figures in %s', (lang) => {
  const states = (view: string) => renderedStates(VIEWS, view, lang);
  const local = (text: string) => (lang === 'de' ? text.replaceAll('.', ',') : text);

  it('name the mean times of one outage', () => {
    expect(states('outage')[0]?.parts('.outage-measure')).toEqual([
      lang === 'de' ? 'MTBF 3 Jahre' : 'MTBF 3 years',
      'MTTR 8 h',
    ]);
  });

  it('compare the offers by their outages and their yearly downtime', () => {
    const offers = states('offers');
    expect(offers.map(({ parts }) => parts('.offer-outage').length)).toEqual([4, 2, 4, 4]);
    expect(offers.map(({ result }) => result)).toEqual(
      ['2 h 40 min', '1 h 20 min', '1 h 20 min', '1 min 20 s'].map((part) => expect.stringContaining(part)),
    );
  });

  it('give the downtime that each class allows', () => {
    expect(states('nines').map(({ label, parts }) => `${label}: ${parts('.allowance-text b')}`)).toEqual(
      ['99.5 %: 43.8 h', '99.9 %: 8.76 h', '99.99 %: 52.6 min', '99.999 %: 5.26 min'].map(local),
    );
  });

  it('show which classes a year still meets', () => {
    const years = states('budget');
    expect(years.map(({ parts }) => parts('.budget-row[data-tone="healthy"]').length)).toEqual([2, 4, 3]);
    expect(years[0]?.result).toContain(local('99.9 %'));
    expect(years[1]?.caption).toContain('76 %');
    expect(years[2]?.result).toContain(local('99.99 %'));
  });

  it.each(Object.keys(VIEWS))('fill every placeholder in %s', (view) => {
    for (const { element } of states(view)) expect(element.text).not.toMatch(/[{}]/);
  });
});
