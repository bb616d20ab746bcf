import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { VIEWS } from '../../../../src/site/figures/small/migration/views.tsx';
import { renderedStates } from './rendered-states.tsx';

describe.each(LANGUAGES)('the migration figures in %s', (lang) => {
  const states = (view: string) => renderedStates(VIEWS, view, lang);
  const local = (text: string) => (lang === 'de' ? text.replaceAll('.', ',') : text);

  it('show what the first copy leaves out of date', () => {
    const [start, copied] = states('copy');
    expect(start?.caption).toContain('16 GiB');
    expect(copied?.result).toContain(local('2.7 GiB'));
    expect(copied?.caption).toContain('14 s');
  });

  it('show ever fewer changed pages, the pause and the total time', () => {
    const rounds = states('rounds');
    const changedPages = rounds.map(
      ({ element }) =>
        element.querySelector('path[data-tone="degraded"]')?.getAttribute('d')?.match(/M/g)?.length ?? 0,
    );
    expect(changedPages).toEqual([13, 3, 1, 0]);
    expect(rounds.map(({ result }) => result)).toEqual(
      [local('2.7 GiB'), local('0.47 GiB'), '70 ms', 'PMX2'].map((part) => expect.stringContaining(part)),
    );
    expect(rounds.at(-1)?.caption).toContain('17 s');
  });

  it('show rounds that shrink only on the fast network', () => {
    const [fast, slow] = states('network');
    expect(fast?.parts('.round-bars b')).toEqual(['16 GiB', '2.7 GiB', '0.47 GiB', '83 MiB'].map(local));
    expect(fast?.result).toContain('17 s');
    expect(slow?.parts('.round-bars b')).toEqual(Array(4).fill('16 GiB'));
    expect(slow?.result).toMatch(/not catch up|nicht ein/);
  });

  it.each(Object.keys(VIEWS))('fill every placeholder in %s', (view) => {
    for (const { element } of states(view)) expect(element.text).not.toMatch(/[{}]/);
  });
});
