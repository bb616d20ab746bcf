/**
 * Tests the data loss check of the fault storms (random fault sequences): which writes a guest may lose when it
 * starts from a replica.
 */
import { expect, test } from 'vitest';
import { shellDefinition } from '#shell/simulation.ts';
import type { EventMap, SimEvent } from '#simulator/kernel/types.ts';
import { createLostWriteChecker } from '#tools/storm/lost-writes.ts';

const world = shellDefinition('trio', 1).start();
const COPY = { job: '100-0', guest: '100' };

function event<K extends 'replication.started' | 'replication.ended' | 'guests.data-lost'>(
  atMs: number,
  host: string,
  type: K,
  data: EventMap[K],
): SimEvent {
  return { seq: 1, atMs, host, type, data };
}

/** The guest wrote on PMX1 for 200 seconds; its disk was copied to PMX2 after 100. */
function watchedGuest() {
  const watch = createLostWriteChecker({ sent: new Map(), copies: new Map() });
  world.guests.answering['100'] = [{ host: 'PMX1', sinceMs: 0 }];
  watch(world, event(100_000, 'PMX1', 'replication.started', { ...COPY, target: 'PMX2' }));
  watch(world, event(102_000, 'PMX1', 'replication.ended', { ...COPY, target: 'PMX2' }));
  world.guests.answering['100'] = [{ host: 'PMX1', sinceMs: 0, untilAtMs: 200_000 }];
  const isBreach = (host: string, fromMs: number) =>
    watch(world, event(300_000, host, 'guests.data-lost', { vmid: '100', fromMs, untilMs: 200_000 })) !==
    undefined;
  return { watch, isBreach };
}

test('a replica must have the writes up to its replication, and the source disk all writes', () => {
  const { isBreach } = watchedGuest();
  expect(isBreach('PMX2', 100_000)).toBe(false);
  expect(isBreach('PMX2', 50_000)).toBe(true);
  expect(isBreach('PMX1', 100_000)).toBe(true);
});

test('an interrupted reverse replication may discard the writes since the last completed one', () => {
  const { watch, isBreach } = watchedGuest();
  watch(world, event(250_000, 'PMX2', 'replication.started', { ...COPY, target: 'PMX1' }));
  expect(isBreach('PMX1', 100_000)).toBe(false);
  expect(isBreach('PMX1', 50_000)).toBe(true);
});
