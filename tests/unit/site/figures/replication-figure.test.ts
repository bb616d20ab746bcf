import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { VIEWS } from '../../../../src/site/figures/small/replication/views.tsx';
import { renderedStates } from './rendered-states.tsx';

describe.each(LANGUAGES)('the replication figures in %s', (lang) => {
  const states = (view: string) => renderedStates(VIEWS, view, lang);
  const losses = (view: string) => states(view).map(({ result }) => /\d+ min( \d+ s)?/.exec(result)?.[0]);
  const failedTransfers = (view: string) =>
    states(view).map(({ parts }) => parts('[data-arrives="false"]').length);

  it('give the replica the state of each snapshot', () => {
    expect(states('runs')[0]?.parts('.sync-replica b')).toEqual(['08:00', '08:05', '08:10', '08:15']);
  });

  it('lose more than the interval when a crash interrupts a run', () => {
    expect(losses('crash')).toEqual(['1 min', '4 min 30 s', '5 min 30 s']);
    expect(failedTransfers('crash')).toEqual([0, 0, 1]);
    for (const { parts } of states('crash')) expect(parts('.sync-replica b').at(-1)).toBe('08:10');
  });

  it('lose more than half an hour after three failed runs', () => {
    expect(losses('failed-runs')).toEqual(['3 min', '33 min']);
    expect(failedTransfers('failed-runs')).toEqual([0, 3]);
    expect(states('failed-runs')[1]?.caption).toMatch(/5 min, 10 min (and|und) 15 min.*08:38.*08:05/);
  });

  it('give every arrowhead its own id', () => {
    const ids = Object.keys(VIEWS)
      .flatMap(states)
      .flatMap(({ element }) => element.querySelectorAll('marker').map(({ id }) => id));
    expect(new Set(ids).size).toBe(ids.length);
  });

  it.each(Object.keys(VIEWS))('fill every placeholder in %s', (view) => {
    for (const { element } of states(view)) expect(element.text).not.toMatch(/[{}]/);
  });
});
