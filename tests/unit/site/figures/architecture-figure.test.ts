import { describe, expect, it } from 'vitest';
import { SERVER } from '../../../../src/course/models/architecture/mean-times.ts';
import { PLANNED_FAILOVER_MINUTES } from '../../../../src/course/models/cluster/failover-seconds.ts';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { outcomeOf } from '../../../../src/site/figures/small/architecture/outcomes.ts';
import { VIEWS } from '../../../../src/site/figures/small/architecture/views.tsx';
import { renderedStates } from './rendered-states.tsx';

const WORDS = {
  en: { noDowntime: 'none', noLoss: 'none', failover: 'about 4 min', minutes: 'last few minutes' },
  de: { noDowntime: 'keine', noLoss: 'keiner', failover: 'etwa 4 min', minutes: 'letzte Minuten' },
};

describe.each(LANGUAGES)('the architecture figures in %s', (lang) => {
  const words = WORDS[lang];

  it.each([
    ['single-node', `${SERVER.repairHours} h`, words.noLoss, 'PMX1', 1],
    ['dual-node', words.failover, words.minutes, 'PMX2', 2],
    ['ceph', words.failover, words.noLoss, 'PMX2', 3],
  ])('show what a failure of PMX1 costs in %s', (view, downtime, loss, host, copies) => {
    const [running, failed] = renderedStates(VIEWS, view, lang);
    expect(running?.parts('dd')).toEqual([words.noDowntime, words.noLoss]);
    expect(running?.parts('.sketch-disk')).toHaveLength(copies);
    expect(failed?.parts('dd')).toEqual([downtime, loss]);
    expect(failed?.result).toContain(downtime);
    expect(failed?.parts('.draw-node').find((node) => node.includes('VM 100'))).toContain(host);
  });
});

it.each(['dual-node', 'ceph'] as const)('simulates a failover in %s that takes the planned time', (name) => {
  expect(Math.round(outcomeOf(name).downtimeS / 60)).toBe(PLANNED_FAILOVER_MINUTES);
});
