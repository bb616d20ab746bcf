/** Predicts when unreachable guests recover without intervention, by running a copy of the cluster ahead. */
import { createEngine } from '#simulator/kernel/engine.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { shellSubsystems } from './on-demand.ts';
import type { ShellWorld } from './types.ts';

/** The horizon in virtual milliseconds, longer than any chain of timeouts. */
const FORECAST_MS = 900_000;
/** Virtual time simulated between two yields. */
const SLICE_MS = 10_000;

/** Recovery time and host by VMID. Guests that do not recover within `FORECAST_MS` are omitted. */
export type Forecast = ReadonlyMap<string, { readonly atMs: number; readonly host: string }>;

/**
 * Computes the forecast, yielding regularly to keep the page responsive. `world` is not modified. The result is exact
 * unless the user intervenes.
 */
export function* forecast(world: Readonly<ShellWorld>, vmids: readonly string[]): Generator<void, Forecast> {
  const copy: ShellWorld = cloneWorld({ ...world }, ['events', 'output']);
  const engine = createEngine(
    copy,
    shellSubsystems.map((make) => make()),
  );
  const found = new Map<string, { atMs: number; host: string }>();
  const endMs = copy.kernel.nowMs + FORECAST_MS;
  while (found.size < vmids.length && copy.kernel.nowMs < endMs) {
    engine.runUntil(Math.min(endMs, copy.kernel.nowMs + SLICE_MS));
    for (const vmid of vmids) {
      const span = copy.guests.answering[vmid]?.findLast(({ sinceMs }) => sinceMs > world.kernel.nowMs);
      if (span && !found.has(vmid)) found.set(vmid, { atMs: span.sinceMs, host: span.host });
    }
    yield;
  }
  return found;
}
