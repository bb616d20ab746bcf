import { describe, expect, it } from 'vitest';
import { presetNames } from '#course/three-architectures/timeline.ts';
import {
  ticksOf,
  wholeAxis,
  zoomedAxisOf,
} from '#widgets/explorables/availability/three-architectures/axis.ts';
import {
  type ArchitectureResult,
  momentText,
} from '#widgets/explorables/availability/three-architectures/result.ts';
import {
  comparisonCodec,
  presetOf,
  presetSettings,
  timelineOf,
} from '#widgets/explorables/availability/three-architectures/settings.ts';

const codec = comparisonCodec('arena', presetSettings('F3'));

function withOutage(sinceS: number, untilS: number): ArchitectureResult {
  const outages = [{ sinceS, untilS }];
  const spans = { downtimeS: untilS - sinceS, downtime: '', lostRecords: 0, lostTime: '', outages, lost: [] };
  return { ...spans, isBack: true, steps: [] };
}

describe('the link of the architecture comparison', () => {
  it.each(presetNames)('round-trips %s', (preset) => {
    const settings = codec.decode(codec.encode(presetSettings(preset)));
    expect(settings && presetOf(settings)).toBe(preset);
  });

  it('accepts faults in any order and sorts them by time', () => {
    const settings = codec.decode({ faults: 'node~2h_witness~90s', master: 'with-guest' });
    expect(settings && timelineOf(settings)).toEqual({
      faults: [
        { kind: 'witness', atS: 90 },
        { kind: 'node', atS: 7200 },
      ],
      master: 'with-guest',
    });
  });

  it.each(['nothing~4min', 'node~49h', 'node~4min~1h', Array(9).fill('node~1h').join('_')])(
    'is rejected with the faults %s',
    (faults) => expect(codec.decode({ faults })).toBeNull(),
  );
});

describe('the time axis of the architecture comparison', () => {
  const timeline = timelineOf(presetSettings('F8'));
  const results = { 'single-node': withOutage(11_040, 39_917), 'dual-node': withOutage(11_040, 11_202) };

  it('covers all outages, with well-spaced ticks', () => {
    const whole = wholeAxis(timeline, results);
    expect(whole.lengthS).toBeGreaterThan(39_917);
    expect(ticksOf(whole)).toEqual([0, 14_400, 28_800]);
  });

  it('has an excerpt around the first outage if it is long', () => {
    const excerpt = zoomedAxisOf(wholeAxis(timeline, results), results);
    expect(excerpt).toEqual({ fromS: 10_500, lengthS: 900 });
    expect(excerpt && ticksOf(excerpt)).toEqual([10_500, 10_800, 11_100]);
    const short = { 'dual-node': withOutage(240, 402) };
    expect(zoomedAxisOf(wholeAxis(timelineOf(presetSettings('F1')), short), short)).toBeUndefined();
    expect(zoomedAxisOf(wholeAxis(timeline, {}), {})).toBeUndefined();
  });
});

it('formats times as signed offsets from the start', () => {
  expect([240_000, -2000, 29_040_000].map(momentText)).toEqual(['+04:00', '−00:02', '+8:04:00']);
});
