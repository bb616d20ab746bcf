import { describe, expect, it } from 'vitest';
import { clusterSubsystems, type World } from '#simulator/cluster.ts';
import { measureFailover, type Victim } from '#simulator/experiments/failover.ts';
import { createEngine, type Engine } from '#simulator/kernel/engine.ts';
import { type ClusterSpec, createWorld } from '#simulator/scenario.ts';
import { presets } from '#simulator/scenarios/presets.ts';

const MINUTE_MS = 60_000;

function start(spec: ClusterSpec, node: string, seed = 1): Engine<World> {
  const pveFiles = {
    [`nodes/${node}/qemu-server/100.conf`]: 'memory: 2048\nname: web1\n',
    'ha/resources.cfg': 'vm: 100\n\tstate started\n\n',
  };
  const world = createWorld({ ...spec, pveFiles, runningForMs: 240_000 }, seed);
  return createEngine(
    world,
    clusterSubsystems.map((make) => make()),
  );
}

function isolate(engine: Engine<World>, host: string): void {
  for (const nic of ['eno2', 'eno3'])
    engine.apply({ kind: 'hardware.fault', fault: { kind: 'unplug', host, nic } });
}

function firstAt(world: World, type: string, host: string, since = 0): number | undefined {
  return world.events.find((event) => event.type === type && event.host === host && event.atMs >= since)
    ?.atMs;
}

function runsOn(world: World): string[] {
  return Object.keys(world.guests.running).filter(
    (host) => world.guests.running[host]?.['100'] !== undefined,
  );
}

/** Advances the time by `ms`, calling `check` after every second. */
function watch(engine: Engine<World>, ms: number, check: () => void): void {
  const untilMs = engine.world.kernel.nowMs + ms;
  while (engine.world.kernel.nowMs < untilMs) {
    engine.runUntil(engine.world.kernel.nowMs + 1000);
    check();
  }
}

describe('the guest of a node that loses its power', () => {
  const ranges: readonly [Victim, number, number][] = [
    ['other', 120_000, 150_000],
    ['master', 170_000, 205_000],
  ];

  it.each(ranges)('is started elsewhere in time: %s', (victim, fromMs, toMs) => {
    for (const spec of [presets.trio, presets['pair-qdevice']]) {
      for (let seed = 1; seed < 90_000; seed += 9973) {
        const { startedMs, fenceMs, recoveryMs } = measureFailover(spec, seed, victim);
        expect(startedMs, `${spec.name} ${seed}`).toBeGreaterThanOrEqual(fromMs);
        expect(startedMs, `${spec.name} ${seed}`).toBeLessThanOrEqual(toMs);
        expect(fenceMs).toBeLessThanOrEqual(recoveryMs);
      }
    }
  });
});

it('spreads the faults of consecutive seeds over the whole round', () => {
  const seconds = Array.from({ length: 16 }, (_, index) => {
    const { faultAtMs } = measureFailover(presets['pair-qdevice'], index + 1, 'other');
    return Math.floor(faultAtMs / 1000) % 10;
  });
  expect(new Set(seconds).size).toBeGreaterThanOrEqual(7);
});

describe('an isolated node with an active service', () => {
  it.each([
    ['three nodes', presets.trio],
    ['two nodes and a QDevice', presets['pair-qdevice']],
  ])('resets itself before its guest starts elsewhere: %s', (_, spec) => {
    for (let seed = 1; seed <= 6; seed++) {
      const engine = start(spec, 'PMX2', seed);
      engine.runUntil(seed * 1700);
      const cutAtMs = engine.world.kernel.nowMs;
      isolate(engine, 'PMX2');
      engine.apply({ kind: 'hardware.fault', fault: { kind: 'unplug', host: 'PMX2', nic: 'eno1' } });
      watch(engine, 5 * MINUTE_MS, () => expect(runsOn(engine.world).length).toBeLessThanOrEqual(1));
      const resetAtMs = firstAt(engine.world, 'hardware.power-off', 'PMX2', cutAtMs) ?? Number.NaN;
      const elsewhere = engine.world.events.find(
        ({ type, host, atMs }) => type === 'guests.starting' && host !== 'PMX2' && atMs > cutAtMs,
      );
      expect(resetAtMs - cutAtMs).toBeGreaterThanOrEqual(60_000);
      expect(resetAtMs - cutAtMs).toBeLessThanOrEqual(70_000);
      expect(elsewhere?.atMs).toBeGreaterThan(resetAtMs);
    }
  });
});

describe('a node that is cut off for half a minute', () => {
  it('regains its lock in time, and its guest keeps running', () => {
    for (let seed = 1; seed <= 6; seed++) {
      const engine = start(presets.trio, 'PMX2', seed);
      engine.apply({
        kind: 'hardware.fault',
        fault: { kind: 'partition', groups: [['PMX2'], ['PMX1', 'PMX3']] },
      });
      engine.runUntil(30_000);
      engine.apply({ kind: 'hardware.fault', fault: { kind: 'heal' } });
      engine.runUntil(5 * MINUTE_MS);
      expect(firstAt(engine.world, 'hardware.power-off', 'PMX2')).toBeUndefined();
      expect(runsOn(engine.world)).toEqual(['PMX2']);
    }
  });
});

describe('a node that returns with outdated cluster files', () => {
  const power = (engine: Engine<World>, host: string, state: 'on' | 'off') =>
    engine.apply({ kind: 'hardware.fault', fault: { kind: `power-${state}`, host } });
  const expectSingleInstance = (engine: Engine<World>) => () =>
    expect(runsOn(engine.world).length).toBeLessThanOrEqual(1);

  it.each([1, 2, 3, 4, 5, 6])('starts no guest before it rejoins the node that took over (%i)', (seed) => {
    const engine = start(presets['pair-qdevice'], 'PMX1', seed);
    power(engine, 'PMX1', 'off');
    engine.runUntil(13 * MINUTE_MS);
    expect(runsOn(engine.world)).toEqual(['PMX2']);
    power(engine, 'zeuge', 'off');
    engine.runUntil(14 * MINUTE_MS);
    power(engine, 'PMX1', 'on');
    watch(engine, 15 * MINUTE_MS, expectSingleInstance(engine));
    expect(runsOn(engine.world)).toEqual(['PMX2']);
  });

  it('gives up a guest that it started from those files when the other node returns', () => {
    const engine = start(presets['pair-qdevice'], 'PMX1');
    power(engine, 'PMX1', 'off');
    watch(engine, 60 * MINUTE_MS, expectSingleInstance(engine));
    power(engine, 'PMX2', 'off');
    power(engine, 'PMX1', 'on');
    watch(engine, 10 * MINUTE_MS, expectSingleInstance(engine));
    expect(runsOn(engine.world)).toEqual(['PMX1']);
    power(engine, 'PMX2', 'on');
    watch(engine, 10 * MINUTE_MS, expectSingleInstance(engine));
    expect(runsOn(engine.world)).toEqual(['PMX2']);
  });
});

describe('two nodes without a third vote', () => {
  it('lose the guest when one fails, because the active survivor loses quorum and resets itself', () => {
    const engine = start(presets.pair, 'PMX1');
    engine.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
    engine.runUntil(engine.world.kernel.nowMs + 100_000);
    expect(firstAt(engine.world, 'ha.watchdog-expired', 'PMX1')).toBeDefined();
    expect(firstAt(engine.world, 'hardware.power-off', 'PMX1')).toBeDefined();
    engine.runUntil(engine.world.kernel.nowMs + 10 * MINUTE_MS);
    expect(runsOn(engine.world)).toEqual([]);
  });

  it('do not reset a survivor without active services', () => {
    const engine = start(presets.pair, 'PMX2');
    engine.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX2' } });
    engine.runUntil(engine.world.kernel.nowMs + 10 * MINUTE_MS);
    expect(firstAt(engine.world, 'hardware.power-off', 'PMX1')).toBeUndefined();
    expect(runsOn(engine.world)).toEqual([]);
  });
});

describe('a scenario that starts with a running cluster', () => {
  it('has a manager status timestamp from just before its start', () => {
    const { world } = start(presets.trio, 'PMX2');
    const text = world.pmxcfs.hosts.PMX1?.database.entries['ha/manager_status']?.content ?? '{}';
    const written = Number(JSON.parse(text).timestamp);
    expect(written * 1000).toBeLessThanOrEqual(world.kernel.startEpochMs);
    expect(written * 1000).toBeGreaterThan(world.kernel.startEpochMs - 15_000);
  });
});
