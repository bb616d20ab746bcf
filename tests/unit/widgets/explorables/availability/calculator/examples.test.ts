import { assert, describe, expect, it } from 'vitest';
import { hoursOf } from '../../../../../../src/availability/notation/time-unit.ts';
import {
  COMMON_SHARE,
  meanFailoverSeconds,
  SERVER,
} from '../../../../../../src/course/models/architecture/mean-times.ts';
import { calculate } from '../../../../../../src/course/models/calculator.ts';
import { CLUSTERS, partsOf } from '../../../../../../src/course/worlds/clusters.ts';
import { startWorld } from '../../../../../../src/course/worlds/start.ts';
import type { MasterLocation } from '../../../../../../src/course/worlds/timeline.ts';
import { playEpisode } from '../../../../../../src/course/worlds/years.ts';
import { mttrValues } from '../../../../../../src/site/figures/worked/mttr-values.ts';
import { calculatorPresets } from '../../../../../../src/widgets/explorables/availability/calculator/settings.ts';
import {
  requestOf,
  yearsCodec,
} from '../../../../../../src/widgets/explorables/availability/thousand-years/settings.ts';

describe('the architectures in the calculator', () => {
  const { rates } = requestOf(yearsCodec('years').initial, 1);

  it('use the same assumptions as the thousand-year simulation and lesson 2.4', () => {
    expect(rates).toEqual({ ...SERVER, commonShare: COMMON_SHARE, unnoticedHours: 0 });
    expect(mttrValues['mean.seconds'].value).toBeCloseTo(meanFailoverSeconds('dual-node'));
  });

  it.each([
    ['single-node', 'server', 'raised'],
    ['dual-node', 'dual-node', 'cluster'],
    ['ceph', 'ceph', 'cluster'],
  ] as const)('%s is within 2 per cent of the simulator', (architecture, preset, reached) => {
    const { nodes } = partsOf(CLUSTERS[architecture]);
    const play = (hosts: readonly string[], master: MasterLocation, weight: number) => ({
      weight,
      hours: playEpisode(startWorld(architecture, master), [
        { hosts, fromHours: 0, untilHours: rates.repairHours },
      ]),
    });
    const alone = 1 - rates.commonShare;
    const outages = [
      play(nodes, 'elsewhere', rates.commonShare),
      ...nodes.flatMap((node) => [
        play([node], 'with-guest', alone / nodes.length),
        play([node], 'elsewhere', alone - alone / nodes.length),
      ]),
    ].filter(({ hours }) => hours > 0);
    const count = outages.reduce((sum, { weight }) => sum + weight, 0);
    const downHours = outages.reduce((sum, { weight, hours }) => sum + weight * hours, 0);

    const example = calculatorPresets[preset];
    expect(Math.abs(hoursOf(example.mtbf) / (rates.mttfHours / count) - 1)).toBeLessThan(0.02);
    expect(Math.abs(hoursOf(example.mttr) / (downHours / count) - 1)).toBeLessThan(0.02);
    const view = calculate(example);
    assert(view.kind === 'result');
    expect(view.slideClass?.id).toBe(reached);
  });
});
