import { describe, expect, it } from 'vitest';
import { storyView } from '#widgets/workbench/timeline/story-view.ts';
import { haCluster, SETTLED_MS } from '../../../shell/programs/ha-manager/ha-cluster.ts';

describe('the story of a scene', () => {
  it('has no steps while nothing has failed', () => {
    expect(storyView(haCluster([100]).world, 'de')).toMatchObject({ steps: [], outages: [] });
  });

  it("lists the steps in order, with a guest's downtime", () => {
    const { world, advance, fault } = haCluster([100]);
    advance(SETTLED_MS);
    const host = Object.keys(world.guests.running).find((name) => world.guests.running[name]?.['100']) ?? '';
    fault({ kind: 'power-off', host });
    advance(60_000);
    const early = storyView(world, 'en');
    expect(early?.steps[0]?.text).toBe(`${host} has lost power.`);
    expect(early?.outages.map(({ label, untilAtMs }) => [label, untilAtMs])).toEqual([['VM 100', undefined]]);
    advance(300_000);
    const late = storyView(world, 'de');
    const times = late?.steps.map(({ atMs }) => atMs) ?? [];
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    const [outage] = late?.outages ?? [];
    expect(outage?.sinceMs).toBe(late?.startMs);
    expect((outage?.untilAtMs ?? 0) - (outage?.sinceMs ?? 0)).toBeGreaterThan(120_000);
    expect(late?.steps.at(-1)?.text).toBe('VM 100 ist wieder erreichbar.');
  });
});
