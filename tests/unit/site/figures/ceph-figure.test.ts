import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { VIEWS } from '../../../../src/site/figures/small/ceph/views.tsx';
import { renderedStates } from './rendered-states.tsx';

describe.each(LANGUAGES)('the Ceph figures in %s', (lang) => {
  it('store a confirmed order on one node with ZFS and on three with Ceph', () => {
    const states = renderedStates(VIEWS, 'write', lang);
    expect(states.map(({ parts }) => parts('.sketch-disk[data-kind="data"]').length)).toEqual([1, 3]);
    expect(states[0]?.result).toMatch(/only one node|nur einem Node/);
    expect(states[1]?.result).toMatch(/3 nodes/i);
  });

  it('keep the shop running with two copies, but not with one', () => {
    const states = renderedStates(VIEWS, 'failure', lang);
    expect(states.map(({ result }) => /\d/.exec(result)?.[0])).toEqual(['3', '2', '1']);
    const tones = states.map(({ element }) =>
      element.querySelector('.draw-guest')?.getAttribute('data-tone'),
    );
    expect(tones).toEqual(['healthy', 'healthy', 'blocked']);
  });
});
