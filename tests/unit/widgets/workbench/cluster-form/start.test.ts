import { describe, expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { type Choices, choicesOf, normaliseChoices } from '#widgets/workbench/cluster-form/start.ts';

const FIRST = choicesOf({ cluster: 'pair-qdevice' });

describe('the choices in the cluster form', () => {
  const ceph: Choices = { ...FIRST, nodes: 3, topology: 'cluster', ceph: 'running', hasGuests: true };

  it('stay unchanged when they are compatible', () => {
    expect(normaliseChoices(FIRST)).toEqual(FIRST);
    expect(normaliseChoices(ceph)).toEqual(ceph);
  });

  it.each([
    ['a QDevice with three nodes', { ...FIRST, nodes: 3 }, { topology: 'cluster' }],
    ['Ceph on two nodes, and its guests with it', { ...ceph, nodes: 2 }, { ceph: 'none', hasGuests: false }],
    ['Ceph on nodes that are apart', { ...ceph, topology: 'apart' }, { ceph: 'none' }],
    ['an older release with Ceph', { ...ceph, release: '7.3' }, { release: '9.2', ceph: 'running' }],
    ['guests without a storage', { ...FIRST, hasGuests: true }, { hasGuests: false }],
  ] satisfies [string, Choices, Partial<Choices>][])('drop %s', (_, start, rest) => {
    expect(normaliseChoices(start)).toMatchObject(rest);
  });

  it('are derived from the current Start', () => {
    const found = choicesOf({ cluster: '5-nodes', release: '8.4' });
    expect(found).toMatchObject({ nodes: 5, topology: 'cluster', release: '8.4' });
    expect(choicesOf(DUAL_NODE)).toMatchObject({
      nodes: 2,
      topology: 'qdevice',
      pool: 'mirror',
      hasGuests: true,
    });
    expect(choicesOf({ cluster: 'talk-screenshot' })).toMatchObject({ nodes: 3, ceph: 'running' });
  });
});
