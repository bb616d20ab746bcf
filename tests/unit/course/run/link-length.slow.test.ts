/** A link is short enough for a mail or a chat, and leads to the same World. */
import { describe, expect, test } from 'vitest';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { checkEntries } from '#course/run/replay.ts';
import { decodeRun, encodeRun } from '#course/run/saved-run.ts';
import { startSimulation } from '#shell/simulation.ts';
import { fragmentTo } from '#widgets/ui/frame/fragment.ts';
import { courseRun, explorationRun } from './long-runs.ts';

const PAGE = 'https://cluster-course.example.org/en/sandbox/';

describe.each([
  ['everything was typed that the live demo and the labs show', courseRun],
  ['somebody looks around, with names and slips of their own', explorationRun],
])('a run with 200 inputs, when %s', (_, make) => {
  test('makes a link of at most 2,000 characters that replays to the same World', async () => {
    const { scenario, entries } = await make();
    expect(entries).toHaveLength(200);
    const endMs = (entries.at(-1)?.atMs ?? 0) + 4_350;
    const played = startSimulation(scenario);
    for (const { atMs, input } of entries) {
      played.apply({ kind: 'advance', ms: atMs - played.nowMs });
      played.apply(input);
    }
    played.apply({ kind: 'advance', ms: endMs - played.nowMs });
    const world = fingerprintOf(played.world);
    const run = encodeRun({ scenario, seed: 1, entries, endMs, world });

    expect((PAGE + fragmentTo('sandbox', { run })).length).toBeLessThanOrEqual(2_000);

    const opened = startSimulation(scenario);
    const read = decodeRun(run);
    if (!read.ok) throw new Error(read.detail);
    opened.replay(checkEntries(opened, read.run));
    expect(fingerprintOf(opened.world)).toBe(world);
  });
});
