import { describe, expect, it } from 'vitest';
import {
  outcomeOf,
  upTo,
  withChanges,
  withFileWritten,
  withNodeCount,
} from '#widgets/explorables/cluster/quorum/model.ts';
import {
  clusterSettings,
  codecFor,
  PRESETS,
  type Settings,
} from '#widgets/explorables/cluster/quorum/settings.ts';
import { describeOutcome } from '#widgets/explorables/cluster/quorum/texts.ts';
import { inject, nodeName, startCluster, viewOf, wait } from '../../../../simulator/quorum/cluster.ts';

const tones = (settings: Settings) =>
  outcomeOf(settings)
    .nodes.map(({ tone }) => tone)
    .join(' ');

describe('the numbers of the lessons', () => {
  it('needs more than half of the votes', () => {
    expect(upTo(7).map((nodes) => outcomeOf(clusterSettings(nodes)).quorum)).toEqual([1, 2, 2, 3, 3, 4, 4]);
    expect(outcomeOf(PRESETS.split)).toMatchObject({ expected: 3, quorum: 2, deviceVotes: 1 });
    expect(outcomeOf(PRESETS.odd)).toMatchObject({ expected: 5, quorum: 3, deviceVotes: 2 });
  });

  it.each([
    ['pair', 'blocked failed'],
    ['trio', 'healthy healthy blocked'],
    ['tie', 'blocked blocked blocked blocked'],
    ['five', 'healthy healthy healthy blocked blocked'],
    ['third', 'healthy failed'],
    ['split', 'healthy fenced'],
    ['isolated', 'fenced healthy'],
    ['deviceOff', 'healthy healthy'],
    ['twoOff', 'fenced failed'],
    ['odd', 'fenced fenced failed'],
  ] as const)('%s: %s', (name, expected) => expect(tones(PRESETS[name])).toBe(expected));

  it('blocks four running nodes out of five', () => {
    expect(describeOutcome('en', outcomeOf(withChanges(PRESETS.five, { off: [1] })))).toBe(
      'No group of nodes has the 3 votes that quorum needs. PMX2, PMX3, PMX4 and PMX5 cannot change the configuration or start guests.',
    );
  });
});

/** Injects the same faults into a running simulated cluster. */
function simulate({ votes, device, off, cuts, unlinked }: Settings) {
  const algorithm = votes.length % 2 === 0 ? 'ffsplit' : 'lms';
  const actor = startCluster(votes.length, device === 'none' ? { votes } : { votes, device: algorithm });
  wait(actor, 60_000);
  if (device === 'off') inject(actor, { kind: 'power-off', host: 'w' });
  const cut = (a: string, b: string) => {
    inject(actor, { kind: 'cut-path', from: a, to: b, network: 'net' });
    inject(actor, { kind: 'cut-path', from: b, to: a, network: 'net' });
  };
  for (const id of unlinked) cut(nodeName(id), 'w');
  wait(actor, 60_000);
  const names = upTo(votes.length).map(nodeName);
  for (const id of off) inject(actor, { kind: 'power-off', host: nodeName(id) });
  for (const id of cuts) for (const a of names.slice(0, id)) for (const b of names.slice(id)) cut(a, b);
  wait(actor, 120_000);
  return actor;
}

it.each([
  ...Object.values(PRESETS),
  clusterSettings(2, { votes: [1, 2], cuts: [1] }),
  clusterSettings(2, { votes: [1, 3], cuts: [1], device: 'on' }),
  clusterSettings(3, { device: 'on', off: [1, 2] }),
  clusterSettings(3, { device: 'on', cuts: [1] }),
  clusterSettings(3, { device: 'on', cuts: [1, 2] }),
  clusterSettings(4, { device: 'on', cuts: [2], unlinked: [1] }),
  clusterSettings(4, { device: 'on', off: [3, 4], unlinked: [1] }),
  clusterSettings(7, { cuts: [1, 5], off: [3] }),
])('counts like the full simulator, case %#', (settings) => {
  const actor = simulate(settings);
  const { tallies } = outcomeOf(settings);
  expect(tallies.size).toBe(settings.votes.length - settings.off.length);
  for (const [id, { total, expected, quorum, isQuorate }] of tallies)
    expect(viewOf(actor, id)).toMatchObject({
      totalVotes: total,
      expectedVotes: expected,
      quorum,
      isQuorate,
    });
});

describe('changes', () => {
  it('leave the QDevice vote with the active side', () => {
    expect(tones(withChanges(withChanges(PRESETS.split, { off: [1] }), { off: [] }))).toBe('fenced healthy');
  });

  it('cause a split-brain only if both sides force quorum, until they reconnect', () => {
    const one = withChanges(clusterSettings(2, { cuts: [1] }), { forced: [1] });
    expect(tones(one)).toBe('healthy blocked');
    const both = withChanges(one, { forced: [1, 2] });
    expect([one, both].map((settings) => outcomeOf(settings).isSplitBrain)).toEqual([false, true]);
    expect(tones(withChanges(withChanges(both, { cuts: [] }), { cuts: [1] }))).toBe('blocked blocked');
  });

  it('replicate a write within the majority, and to the rest after a repair', () => {
    expect(withFileWritten(PRESETS.trio, 3)).toBeUndefined();
    const next = withFileWritten(PRESETS.trio, 2);
    expect(next?.versions).toEqual([2, 2, 1]);
    expect(next && withChanges(next, { cuts: [] }).versions).toEqual([2, 2, 2]);
  });
});

describe('links', () => {
  it('restore every preset at every size', () => {
    for (const preset of Object.values(PRESETS))
      for (const nodes of upTo(7)) {
        const settings = withChanges(withNodeCount(preset, nodes), {});
        expect(codecFor('majority').decode(codecFor('majority').encode(settings))).toEqual(settings);
      }
  });

  it.each<Record<string, string>>([
    {},
    { votes: '1-0' },
    { votes: '1-1-1-1-1-1-1-1' },
    { votes: '1-1', off: '3' },
    { votes: '1-1', cuts: '2' },
    { votes: '1-1', device: 'yes' },
    { votes: '1-1', versions: '2' },
    { votes: '1-1', cuts: '1', forced: '1' },
  ])('reject %j', (fields) => expect(codecFor('majority').decode(fields)).toBeNull());
});
