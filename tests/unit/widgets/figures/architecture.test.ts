/** The comparison of the three architectures beside the full simulator. */
import { describe, expect, it } from 'vitest';
import { presetRun } from '#course/three-architectures/preset-runs.ts';
import { downtimeMs } from '#simulator/experiments/client-view.ts';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import { FIGURES } from '#widgets/figures/architecture/ArchitectureFigures.tsx';
import { frameOf, restAfter, stopsFrom, textsIn } from './frames.ts';

const figure = FIGURES.comparison;
const rest = restAfter(figure, 'fail');

/** The values below a heading, from the top row to the bottom one. */
const valuesOf = (frame, heading) =>
  textsIn(frame)
    .filter((_, at, texts) => texts[at - 1] === heading)
    .map((text) => text.replace('\u00a0', ' '));

function secondsIn(text) {
  const [first, second] = text.match(/\d+/g).map(Number);
  return text.endsWith('h') ? first * 3600 : first * 60 + second;
}

describe.each([
  // A repaired server also has to boot, which whole hours do not show.
  ['single-node', 0, 600],
  ['dual-node', 1, HA_TIMEOUTS.roundS],
  ['ceph', 2, HA_TIMEOUTS.roundS],
])('the row of %s', (architecture, row, toleranceS) => {
  it('ends with the downtime and the data loss of the simulator', () => {
    const { client } = presetRun('F3', architecture);
    const frame = frameOf(figure, rest);
    const shownS = secondsIn(valuesOf(frame, 'Downtime')[row]);
    expect(Math.abs(shownS - downtimeMs(client) / 1000)).toBeLessThanOrEqual(toleranceS);
    expect(valuesOf(frame, 'Data loss')[row] !== 'none').toBe(client.lost.length > 0);
  });
});

it('reveals each data loss when that shop opens again, and keeps counting for the single node', () => {
  const frames = stopsFrom(figure, { ...rest, time: 0 }).map((stop) => frameOf(figure, stop));
  expect(frames.map((frame) => valuesOf(frame, 'Data loss').join())).toEqual([
    '?,?,?',
    '?,?,?',
    '?,2 orders,none',
    '?,2 orders,none',
    'none,2 orders,none',
  ]);
  expect(valuesOf(frames.at(-1), 'Downtime')).toEqual(['8 h', '2:55 min', '2:55 min']);
});

it.each([
  ['single-node', /^A single node/, '8 h', 'none'],
  ['dual-node', /^A dual node/, 'about 4 min', '2 orders'],
  ['ceph', /^A Ceph cluster/, 'about 4 min', 'none'],
])(
  'shows only its own architecture in the released view %s, with the time to plan for',
  (view, title, downtime, loss) => {
    const frames = FIGURES[view].stills.map((moment) => frameOf(FIGURES[view], moment));
    expect(FIGURES[view].texts('en').title).toMatch(title);
    expect(frames.map((frame) => valuesOf(frame, 'Downtime'))).toEqual([['?'], [downtime]]);
    expect(valuesOf(frames[1], 'Data loss')).toEqual([loss]);
    expect(frames[1].result.replace(/\s/g, ' ')).toContain(downtime);
  },
);
