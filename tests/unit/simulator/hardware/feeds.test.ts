/** Tests power feeds, which several hosts and switches share. */
import { describe, expect, test } from 'vitest';
import type { Fault, HardwareState } from '#simulator/hardware/types.ts';
import { faultRefusal, injectFault } from '#simulator/os/faults.ts';
import { createWorld } from '#simulator/scenario.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { createWorldDriver, type WorldDriver } from '#tools/conformance/world-driver.ts';

function inject(actor: WorldDriver, ...faults: Fault[]): void {
  for (const fault of faults) actor.act((ctx) => injectFault(ctx, fault));
}

const running = ({ hosts, switches }: HardwareState) =>
  [...Object.values(hosts), ...Object.values(switches)]
    .filter(({ power }) => power === 'on')
    .map(({ name }) => name);

const FAILS: Fault = { kind: 'feed-off', feed: 'ups' };
const RETURNS: Fault = { kind: 'feed-on', feed: 'ups' };

describe('a power feed that fails', () => {
  test('powers off all nodes and switches, but not the witness in another server room', () => {
    const actor = createWorldDriver(createWorld(presets['pair-qdevice'], 1));
    const before = running(actor.world.hardware);
    inject(actor, FAILS);
    expect(running(actor.world.hardware)).toEqual(['zeuge']);
    inject(actor, RETURNS);
    expect(running(actor.world.hardware)).toEqual(before);
    expect(actor.world.os.PMX1?.boot).toBe('booting');
  });

  test('brings back only what was running when it failed', () => {
    const actor = createWorldDriver(createWorld(presets.trio, 1));
    inject(actor, { kind: 'power-off', host: 'PMX2' }, { kind: 'switch-off', switch: 'lan' }, FAILS, RETURNS);
    expect(running(actor.world.hardware)).toEqual(['PMX1', 'PMX3', 'corosync0', 'corosync1']);
  });

  test('prevents its hosts and switches from being powered on', () => {
    const actor = createWorldDriver(createWorld(presets.trio, 1));
    inject(actor, FAILS);
    expect(faultRefusal(actor.world, { kind: 'power-on', host: 'PMX1' })).toBe(
      "Host 'PMX1' gets no power: its feed 'ups' is off.",
    );
    expect(faultRefusal(actor.world, { kind: 'switch-on', switch: 'lan' })).toBe(
      "Switch 'lan' gets no power: its feed 'ups' is off.",
    );
    expect(faultRefusal(actor.world, { kind: 'feed-off', feed: 'x' })).toBe("There is no feed 'x'.");
  });

  test('is recorded as the cause of each power-off event', () => {
    const actor = createWorldDriver(createWorld(presets.trio, 1));
    inject(actor, FAILS);
    const { events } = actor.world;
    const feed = events.findLast(({ type }) => type === 'hardware.feed');
    const losses = events.filter(({ type, atMs }) => type === 'hardware.power-off' && atMs >= 0);
    expect(losses.map(({ cause }) => cause)).toEqual([feed?.seq, feed?.seq, feed?.seq]);
  });
});
