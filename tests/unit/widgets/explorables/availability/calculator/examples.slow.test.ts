import { assert, describe, expect, it } from 'vitest';
import { yearHours } from '#availability/downtime.ts';
import { hoursOf } from '#availability/notation/time-unit.ts';
import { COMMON_SHARE, SERVER } from '#course/models/architecture/mean-times.ts';
import { calculate } from '#course/models/calculator/model.ts';
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import { CLUSTERS, partsOf } from '#course/three-architectures/clusters.ts';
import { startWorld } from '#course/three-architectures/start.ts';
import type { MasterLocation } from '#course/three-architectures/timeline.ts';
import { playEpisode } from '#course/three-architectures/years.ts';
import {
  ARCHITECTURE_RESULTS,
  talkText,
} from '#widgets/explorables/availability/calculator/architecture-results.ts';
import {
  calculatorCodec,
  calculatorPresets,
  exampleOf,
} from '#widgets/explorables/availability/calculator/settings.ts';
import { requestOf, yearsCodec } from '#widgets/explorables/availability/thousand-years/settings.ts';

describe('the architectures in the calculator', () => {
  const { rates } = requestOf(yearsCodec('years').initial, 1);

  it('use the same assumptions as the thousand-year simulation', () => {
    expect(rates).toEqual({ ...SERVER, commonShare: COMMON_SHARE, unnoticedHours: 0 });
  });

  it.each(['dual-node', 'ceph'] as const)('%s computes with the planned failover time', (preset) => {
    const minutes = 60 * hoursOf(calculatorPresets[preset].mttr);
    const failover = (minutes - COMMON_SHARE * SERVER.repairHours * 60) / (1 - COMMON_SHARE);
    expect(failover).toBeCloseTo(PLANNED_FAILOVER_MINUTES, 9);
  });

  it('differ from the talk exactly where the sentence says so', () => {
    expect(ARCHITECTURE_RESULTS.map(({ example, inTalk, reached }) => [example, inTalk, reached])).toEqual([
      ['server', 'simple', 'raised'],
      ['dual-node', 'cluster', 'cluster'],
      ['ceph', 'high', 'cluster'],
    ]);
    const [, dual, ceph] = ARCHITECTURE_RESULTS;
    expect(ceph.annualHours).toBe(dual.annualHours);
    expect(talkText('en')).toMatch(
      /Basic, Cluster and High.*node reaches Increased.*Ceph reaches only Cluster.* 4.min/,
    );
    expect(talkText('de')).toMatch(
      /„Einfach“, „Cluster“ und „Hoch“.*Node „Erhöht“.*Ceph erreicht nur „Cluster“/,
    );
  });

  it('are told apart in a link, although both clusters have the same times', () => {
    const codec = calculatorCodec('calculator', calculatorPresets.server);
    for (const preset of ['dual-node', 'ceph'] as const)
      expect(exampleOf(codec.decode(codec.encode(calculatorPresets[preset])))).toBe(preset);
  });

  it.each([
    ['single-node', 'server', 'raised'],
    ['dual-node', 'dual-node', 'cluster'],
    ['ceph', 'ceph', 'cluster'],
  ] as const)('%s is within 2 per cent of the simulated downtime', (architecture, preset, reached) => {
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
    const downHours = outages.reduce((sum, { weight, hours }) => sum + weight * hours, 0);

    const view = calculate(calculatorPresets[preset]);
    assert(view.kind === 'result');
    const simulated = (downHours * yearHours.common) / rates.mttfHours;
    expect(Math.abs(simulated / view.annualHours - 1)).toBeLessThan(0.02);
    expect(view.slideClass?.id).toBe(reached);
  });
});
