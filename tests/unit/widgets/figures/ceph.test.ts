/** The figures that introduce Ceph beside the full simulator. */
import { describe, expect, it } from 'vitest';
import { presetRun } from '#course/three-architectures/preset-runs.ts';
import { runTimeline } from '#course/three-architectures/run.ts';
import { momentWith } from '#widgets/figures/authoring.ts';
import { FIGURES } from '#widgets/figures/ceph/CephFigures.tsx';
import { results, values } from '../../../../labs/compare-storage/checks.ts';
import { frameOf, restAfter, textsIn } from './frames.ts';

/** What the customers' labels say, from the top row to the bottom one. */
const statusesAt = (figure, moment) =>
  textsIn(frameOf(figure, moment, 'en', 'narrow')).filter((text) =>
    /^(Confirmed|Waits|No receipt)/.test(text),
  );

describe('the figure on confirming an order', () => {
  const figure = FIGURES.write;

  it('confirms with one copy on ZFS first, and with three on Ceph later', () => {
    expect(figure.states.slice(0, 2).map((moment) => statusesAt(figure, moment))).toEqual([
      ['Confirmed, held by 1 server', 'Waits for the confirmation'],
      ['Confirmed, held by 1 server', 'Confirmed, held by 3 servers'],
    ]);
  });

  it('loses the confirmed order where the simulator loses data', () => {
    const statuses = statusesAt(figure, restAfter(figure, 'order', 'unplug'));
    const simulated = ['dual-node', 'ceph'].map((name) => presetRun('F3', name).client.lost.length > 0);
    expect(statuses).toEqual(
      simulated.map((isLost) => (isLost ? 'Confirmed, but lost' : 'Confirmed and still there')),
    );
  });
});

describe('the figure on failing nodes', () => {
  const figure = FIGURES.failure;

  it('confirms with three and two copies, but not with one', () => {
    expect(figure.states.flatMap((moment) => statusesAt(figure, moment))).toEqual([
      'Confirmed, held by 3 servers',
      'Confirmed, held by 2 servers',
      'Waits, because the shop hangs',
    ]);
  });

  it('agrees with the simulator, in which one failure causes a short pause and two stop the shop', () => {
    const longestOutageS = (...kinds) => {
      const faults = kinds.map((kind, at) => ({ kind, atS: 240 + at * 600 }));
      const { outages } = runTimeline('ceph', { faults, master: 'elsewhere' }).client;
      return Math.max(...outages.map(({ sinceMs, untilMs }) => untilMs - sinceMs)) / 1000;
    };
    expect(longestOutageS('other-node')).toBeLessThan(60);
    expect(longestOutageS('other-node', 'node')).toBeGreaterThan(3600);
    expect(statusesAt(figure, restAfter(figure, 'PMX3'))[0]).toMatch(/^Confirmed/);
    expect(statusesAt(figure, restAfter(figure, 'PMX3', 'PMX2'))[0]).toMatch(/hangs$/);
  });
});

it('fills the disks of the capacity figure as the lab beside it calculates', () => {
  const { diskTb } = values('en');
  for (const data of [1, 2, 3]) {
    const { result } = frameOf(FIGURES.capacity, momentWith({ data }));
    const percent = (id) => Math.round((100 * data * Number(diskTb)) / results[id]().value);
    expect(result.match(/\d+/g).map(Number)).toEqual([percent('zfs-usable'), percent('ceph-usable')]);
  }
  expect(frameOf(FIGURES.capacity, momentWith({ data: 4 })).result).toContain('does not fit on ZFS');
});
