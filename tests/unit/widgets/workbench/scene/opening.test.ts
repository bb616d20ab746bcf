import { describe, expect, it, vi } from 'vitest';
import { replayRun } from '#course/run/replay.ts';
import { encodeRun, type UncheckedRun } from '#course/run/saved-run.ts';
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import type { Subsystem } from '#simulator/kernel/types.ts';
import { type ToyWorld, toyDefinition } from '../../../simulator/kernel/toy-subsystem.ts';
import { toyScene } from './toy-scene.ts';

const entries = Array.from({ length: 10 }, (_, at) => ({
  atMs: at * 1000,
  input: { kind: 'toy.count', name: 'a' } as const,
}));
const link = (more: Partial<UncheckedRun> = {}) =>
  encodeRun({ scenario: 'toy', seed: 7, entries, endMs: 10_000, ...more });
const slicedScene = () => toyScene(undefined, { sliceMs: 0 });

describe('opening a run', () => {
  it('stops before an unknown input', async () => {
    const scene = toyScene();
    await scene.open(
      link({
        entries: [...entries.slice(0, 4), { atMs: 3500, input: { kind: 'toy.fly' } }, ...entries.slice(4)],
      }),
    );
    expect(scene.world?.counters).toEqual({ a: 4 });
    expect(scene.notice.value).toEqual({
      code: 'partial',
      reason: 'error',
      playedMs: 3500,
      detail: "unknown input 'toy.fly'",
    });
    expect(scene.isIncomplete).toBe(true);
    scene.apply({ kind: 'toy.count', name: 'b' });
    expect(scene.isIncomplete).toBe(false);
  });

  it('stops before a rule that throws, without its half-done changes', async () => {
    const trap: Subsystem<ToyWorld> = {
      name: 'trap',
      listeners: {
        'toy.echoed': () => {
          throw new Error('broken rule');
        },
      },
    };
    const scene = toyScene(
      () => new Simulation({ ...toyDefinition, subsystems: [...toyDefinition.subsystems, () => trap] }),
    );
    await scene.open(link());
    scene.apply({ kind: 'toy.count', name: 'b' });
    expect(scene.world?.counters).toEqual({ a: 2, b: 1 });
    expect(scene.notice.value).toMatchObject({ code: 'partial', detail: 'broken rule' });
  });

  it('reports progress, can be cancelled, and loads in full on retry', async () => {
    const scene = slicedScene();
    const stop = scene.progress.subscribe((progress = 0) => {
      if (progress > 0.4) scene.cancel();
    });
    await scene.open(link());
    stop();
    expect(scene.notice.value).toMatchObject({ code: 'partial', reason: 'cancelled' });
    expect([scene.world?.counters.a, scene.pace.value, scene.isInPast.value]).toEqual([5, 'paused', false]);
    await scene.retry();
    expect([scene.world?.counters.a, scene.notice.value, scene.progress.value]).toEqual([
      10,
      undefined,
      undefined,
    ]);
  });

  it('keeps the current run when a setup is cancelled', async () => {
    const scene = slicedScene();
    await scene.open(link());
    const beginning = scene.begin({ cluster: 'other' });
    scene.cancel();
    await beginning;
    expect([scene.world?.counters.a, scene.scenario, scene.status.value]).toEqual([10, 'toy', 'ready']);
  });

  it('lets the latest request win', async () => {
    const scene = slicedScene();
    const [isOpen] = await Promise.all([scene.open(link()), scene.begin({ cluster: 'other' })]);
    expect([isOpen, scene.scenario, scene.runs.value]).toEqual([false, 'other', 1]);
  });

  it('shifts the inputs when the setup now ends at a different time', async () => {
    const scene = toyScene();
    await scene.open(link({ startMs: 7500, entries: entries.slice(8) }));
    expect(scene.run?.entries.map(({ atMs }) => atMs)).toEqual([500, 1500]);
  });

  it('catches up with a leading window that moves on during the replay', async () => {
    const scene = slicedScene();
    await scene.wake();
    scene.follow({ scenario: { cluster: 'other' }, entries: entries.slice(0, 2), endMs: 1000, nowMs: 1000 });
    scene.follow({ scenario: { cluster: 'other' }, entries, endMs: 9000, nowMs: 9000 });
    await scene.wake();
    expect([scene.world?.counters.a, scene.scenario, scene.runs.value]).toEqual([10, 'other', 2]);
  });
});

describe('a replay that is interrupted', () => {
  const many = Array.from({ length: 12 }, (_, at) => ({ ...entries[0], atMs: at * 1000 }));

  /** Replays the run. Returns the result and the largest number of inputs applied between two pauses. */
  async function replay(onInput: (count: number) => void, isCancelled = (_count: number) => false) {
    const applied = vi.fn(onInput);
    const spy: Subsystem<ToyWorld> = {
      name: 'spy',
      listeners: { 'toy.counted': ({ world }) => applied(world.counters.a) },
    };
    const simulation = new Simulation({
      ...toyDefinition,
      subsystems: [...toyDefinition.subsystems, () => spy],
    });
    const task = replayRun(simulation, { entries: many, endMs: 12_000 }, () =>
      isCancelled(simulation.position),
    );
    for (let most = 0; ;) {
      applied.mockClear();
      const step = task.next();
      most = Math.max(most, applied.mock.calls.length);
      if (step.done)
        return {
          stop: step.value?.reason,
          most,
          count: simulation.world.counters.a,
          isInPast: simulation.isInPast,
        };
      await step.value;
    }
  }

  it('computes nothing again after Cancel', async () => {
    const result = await replay(
      () => {},
      (count) => count === 9,
    );
    expect(result).toEqual({ stop: 'cancelled', most: 1, count: 9, isInPast: false });
  });

  it('returns to the point before an error in small steps', async () => {
    const result = await replay((count) => {
      if (count === 9) throw new Error('broken rule');
    });
    expect(result).toEqual({ stop: 'error', most: 1, count: 8, isInPast: false });
  });

  it('continues after a download in small steps', async () => {
    let isLoaded = false;
    const load = async () => {
      isLoaded = true;
    };
    const result = await replay((count) => {
      if (count === 9 && !isLoaded) throw new NotLoaded('spy', load);
    });
    expect(result).toEqual({ stop: undefined, most: 1, count: 12, isInPast: false });
  });
});
