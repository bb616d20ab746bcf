import { describe, expect, it, vi } from 'vitest';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { type ToyWorld, toyDefinition } from '../../../simulator/kernel/toy-subsystem.ts';
import { toyRuntime, toyScene } from './toy-scene.ts';

async function loadedDrawing() {
  const scene = toyScene();
  await scene.wake();
  return scene;
}

describe('a scene', () => {
  it('ignores inputs until it is loaded', () => {
    const scene = toyScene();
    scene.apply({ kind: 'toy.count', name: 'a' });
    expect(scene.world).toBeUndefined();
    expect(scene.status.value).toBe('asleep');
  });

  it('loads only once, however often wake is called', async () => {
    let loads = 0;
    const scene = toyScene(() => {
      loads++;
      return new Simulation<ToyWorld>(toyDefinition);
    });
    await Promise.all([scene.wake(), scene.wake()]);
    expect(loads).toBe(1);
    expect(scene.status.value).toBe('ready');
  });

  it('keeps a speed chosen while it loads', async () => {
    const scene = toyScene();
    const waking = scene.wake();
    scene.setPace('60');
    await waking;
    expect(scene.pace.value).toBe('60');
  });

  it('reports a failed load; a retry opens the same link and lets waiting callers continue', async () => {
    const original = await loadedDrawing();
    original.apply({ kind: 'toy.count', name: 'a' });
    let isOnline = false;
    const scene = toyScene(undefined, {
      load: async () => {
        if (!isOnline) throw new Error('no network');
        return toyRuntime();
      },
    });
    const counters = scene.wake(() => scene.open(original.save() ?? '')).then(() => scene.world?.counters);
    await vi.waitFor(() => expect(scene.notice.value).toEqual({ code: 'not-loaded', detail: 'no network' }));
    isOnline = true;
    await scene.retry();
    expect(await counters).toEqual({ a: 1 });
    expect(scene.status.value).toBe('ready');
    expect(scene.notice.value).toBeUndefined();
  });

  it('increments its version when the World changes, but not when only time passes', async () => {
    const scene = await loadedDrawing();
    const before = scene.version.value;
    scene.tick(50);
    expect(scene.version.value).toBe(before);
    expect(scene.nowMs.value).toBe(50);
    scene.apply({ kind: 'toy.count', name: 'a' });
    expect(scene.version.value).toBe(before + 1);
    expect(scene.world?.counters.a).toBe(1);
  });

  it('runs at the chosen speed', async () => {
    const scene = await loadedDrawing();
    scene.setPace('60');
    scene.tick(100);
    expect(scene.nowMs.value).toBe(6_000);
    scene.setPace('paused');
    scene.tick(100);
    expect(scene.nowMs.value).toBe(6_000);
  });

  it('stays within its time budget, and later catches up on a limited backlog', async () => {
    const scene = await loadedDrawing();
    const noTimeLeft = () => false;
    scene.setPace('60');
    expect(scene.tick(50, noTimeLeft)).toBe(true);
    expect(scene.nowMs.value).toBe(500);
    expect(scene.tick(0)).toBe(false);
    expect(scene.nowMs.value).toBe(3_000);
    for (let tick = 0; tick < 20; tick++) scene.tick(50, noTimeLeft);
    scene.tick(0);
    expect(scene.nowMs.value).toBeLessThanOrEqual(3_000 + 20 * 500 + 15_000);
    scene.tick(50, noTimeLeft);
    scene.setPace('1');
    const { value } = scene.nowMs;
    expect(scene.tick(50)).toBe(false);
    expect(scene.nowMs.value).toBe(value + 50);
  });

  it('keeps a speed chosen before it loads', async () => {
    const scene = toyScene();
    scene.setPace('60');
    await scene.wake();
    expect(scene.pace.value).toBe('60');
  });

  it('returns to a mark and discards everything after it', async () => {
    const scene = await loadedDrawing();
    scene.apply({ kind: 'toy.count', name: 'a' });
    scene.advance(500);
    const mark = scene.mark();
    scene.advance(500);
    scene.apply({ kind: 'toy.count', name: 'b' });
    scene.returnTo(mark);
    expect([scene.nowMs.value, scene.endMs.value, scene.isInPast.value]).toEqual([500, 500, false]);
    expect(scene.world?.counters).toEqual({ a: 1 });
  });

  it('returns to the present at its previous speed', async () => {
    const scene = await loadedDrawing();
    scene.setPace('10');
    scene.advance(60_000);
    scene.rewindTo(1_000);
    scene.rewindTo(2_000);
    scene.returnToPresent();
    expect([scene.nowMs.value, scene.pace.value, scene.isInPast.value]).toEqual([60_000, '10', false]);
  });

  it('runs until the next noteworthy event, then pauses', async () => {
    const scene = await loadedDrawing();
    scene.apply({ kind: 'toy.start', name: 'a', times: 5 });
    scene.setPace('event');
    scene.tick(50);
    expect(scene.pace.value).toBe('paused');
    expect(scene.world?.counters.a).toBe(3);
  });

  it('stops searching for an event after 24 simulated hours', async () => {
    const scene = await loadedDrawing();
    scene.setPace('event');
    for (let i = 0; i < 30; i++) scene.tick(50);
    expect(scene.pace.value).toBe('paused');
    expect(scene.notice.value).toEqual({ code: 'nothing-happened', hours: 24 });
    expect(scene.endMs.value).toBeLessThan(3_600_000);
  });

  it('rewinds, replays, and discards the later history at the next input', async () => {
    const scene = await loadedDrawing();
    scene.setPace('10');
    scene.apply({ kind: 'toy.count', name: 'a' });
    scene.tick(100);
    scene.apply({ kind: 'toy.count', name: 'b' });
    scene.rewindTo(500);
    expect(scene.world?.counters).toEqual({ a: 1 });
    expect(scene.isInPast.value).toBe(true);
    expect(scene.pace.value).toBe('paused');
    scene.advance(500);
    expect(scene.world?.counters).toEqual({ a: 1, b: 1 });
    scene.rewindTo(500);
    scene.apply({ kind: 'toy.count', name: 'c' });
    expect(scene.world?.counters).toEqual({ a: 1, c: 1 });
    expect(scene.endMs.value).toBe(500);
    expect(scene.pace.value).toBe('10');
  });

  it("undoes the user's last input together with the housekeeping inputs after it", async () => {
    const scene = await loadedDrawing();
    scene.apply({ kind: 'toy.count', name: 'a' });
    scene.apply({ kind: 'toy.count', name: 'b' });
    scene.apply({ kind: 'toy.stop', name: 'x' });
    scene.undo();
    expect(scene.world?.counters).toEqual({ a: 1 });
    expect(scene.canUndo.value).toBe(true);
    scene.undo();
    expect(scene.world?.counters).toEqual({});
    expect(scene.canUndo.value).toBe(false);
  });

  it('is the same after save and open', async () => {
    const scene = await loadedDrawing();
    scene.apply({ kind: 'toy.start', name: 'a', times: 4 });
    scene.advance(60_000);
    const copy = toyScene();
    await copy.wake(() => copy.open(scene.save() ?? ''));
    expect(copy.world).toEqual(scene.world);
    expect(copy.notice.value).toBeUndefined();
  });

  it.each([
    ['no run at all', '%%%', 'not-readable'],
    ['nothing', '', 'not-readable'],
  ])('shows a notice and starts afresh when the saved text is %s', async (_, saved, problem) => {
    const scene = toyScene();
    await scene.wake(() => scene.open(saved));
    expect(scene.notice.value).toEqual({ code: 'damaged', problem });
    expect(scene.status.value).toBe('ready');
    expect(scene.nowMs.value).toBe(0);
  });

  it('refuses the run of another scenario', async () => {
    const other = toyScene(undefined, { start: { cluster: 'other' } });
    await other.wake();
    const scene = toyScene();
    await scene.wake(() => scene.open(other.save() ?? ''));
    expect(scene.notice.value).toEqual({ code: 'damaged', problem: 'other-scene' });
  });

  it('opens the run of another scenario if the reader may choose one, and resets to that scenario', async () => {
    const scene = await loadedDrawing();
    await scene.begin({ cluster: 'other' });
    scene.apply({ kind: 'toy.count', name: 'a' });
    const copy = toyScene();
    await copy.wake(() => copy.open(scene.save() ?? '', true));
    expect(copy.notice.value).toBeUndefined();
    expect(copy.world?.counters).toEqual({ a: 1 });
    copy.reset();
    expect(copy.scenario).toBe('other');
  });

  it('stops with a notice when the simulator throws, and restarts on reset', async () => {
    let fails = true;
    const subsystem = {
      name: 'trap',
      timers: {
        'toy.tick': () => {
          if (fails) throw new Error('broken rule');
        },
      },
    };
    const scene = toyScene(
      () =>
        new Simulation<ToyWorld>({
          ...toyDefinition,
          subsystems: [() => subsystem, ...toyDefinition.subsystems],
        }),
    );
    await scene.wake();
    scene.apply({ kind: 'toy.count', name: 'a' });
    expect(scene.status.value).toBe('failed');
    expect(scene.notice.value).toEqual({ code: 'crashed', detail: 'broken rule' });
    fails = false;
    scene.reset();
    expect(scene.status.value).toBe('ready');
    expect(scene.notice.value).toBeUndefined();
  });
});
