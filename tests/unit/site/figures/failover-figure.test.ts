import { describe, expect, it } from 'vitest';
import {
  FAILOVER_SECONDS,
  PLANNED_FAILOVER_MINUTES,
} from '../../../../src/course/models/cluster/failover-seconds.ts';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { MOMENTS } from '../../../../src/site/figures/small/failover/moments.ts';
import { VIEWS } from '../../../../src/site/figures/small/failover/views.tsx';
import { renderedStates } from './rendered-states.tsx';

it('draws the failover that the course plans with', () => {
  expect(MOMENTS.restart).toBe(FAILOVER_SECONDS.master);
  expect(Math.round(MOMENTS.online / 60)).toBe(PLANNED_FAILOVER_MINUTES);
});

describe.each(LANGUAGES)('the failover figures in %s', (lang) => {
  const states = (view: string) => renderedStates(VIEWS, view, lang);

  it('build up the phases, of which the wait is the longest', () => {
    const phases = states('phases');
    expect(phases.flatMap(({ parts }) => parts('.failover-clock'))).toEqual([
      ...['0:00 min', '0:10 min', '3:05 min', '3:10 min'],
      lang === 'de' ? 'etwa 4 min' : 'about 4 min',
    ]);
    expect(phases.map(({ parts }) => parts('.failover-bar > i').length)).toEqual([0, 1, 2, 3, 3]);
    expect(phases.slice(1).map(({ caption }) => caption)).toEqual(
      ['10 s', '3 min', '45 s', '4 min'].map((time) => expect.stringContaining(time)),
    );
    const online = phases.map(({ parts }) => parts('.draw-guest[data-tone="healthy"]').length);
    expect(online).toEqual([0, 0, 0, 0, 1]);
  });

  it('leave a safety margin between the reset and the expiry of the lock', () => {
    const [timers] = states('timers');
    expect(timers?.parts('.timers-mark b')).toEqual(['0 s', '70 s', '120 s']);
    expect(timers?.caption).toMatch(/70 s.*120 s.*50 s/);
  });

  it('overwrite the order that only the failed node has', () => {
    const [off, back] = states('return');
    expect(off?.parts('.failover-orders')).toEqual(['1 2 3 4', '1 2 3 5 6']);
    expect(off?.caption).toMatch(/ 4 .* 5 (and|und) 6/);
    expect(back?.parts('.failover-orders')).toEqual(['1 2 3 5 6', '1 2 3 5 6']);
    expect(back?.result).toContain(' 4 ');
  });
});
