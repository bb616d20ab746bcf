/**
 * Helpers that run the same inputs in two ways: uninterrupted, and resumed from a copy of the World after each step.
 */
import type { ShellWorld } from '#shell/types.ts';
import { createEngine, type Engine } from '#simulator/kernel/engine.ts';
import type { SimulationDefinition } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';

/** An input, including `advance`, which lets time pass. */
export type InputStep = Input;

function engineFor(definition: SimulationDefinition<ShellWorld>, world: ShellWorld): Engine<ShellWorld> {
  return createEngine(
    world,
    definition.subsystems.map((make) => make()),
  );
}

/** Applies all steps in one uninterrupted run. */
export function runUninterrupted(
  definition: SimulationDefinition<ShellWorld>,
  steps: readonly InputStep[],
): ShellWorld {
  const engine = engineFor(definition, definition.start());
  for (const step of steps) {
    if (step.kind === 'advance') engine.runUntil(engine.world.kernel.nowMs + step.ms);
    else engine.apply(step);
  }
  return engine.world;
}

/** The same as `JSON.parse(JSON.stringify(value))`, but it does not write out and read again every string. */
export function throughJson(value) {
  const type = typeof value;
  if (type === 'string' || type === 'boolean' || value === null) return value;
  if (type === 'number') return Number.isFinite(value) ? value + 0 : null;
  const prototype = type === 'object' && !('toJSON' in value) && Object.getPrototypeOf(value);
  if (prototype === Array.prototype) return [...value].map((item) => throughJson(item) ?? null);
  if (prototype !== Object.prototype) {
    const text = JSON.stringify(value);
    return text && JSON.parse(text);
  }
  const copy = { ...value };
  for (const key of Object.keys(copy)) {
    if (typeof copy[key] === 'string') continue;
    const item = throughJson(copy[key]);
    if (item === undefined) delete copy[key];
    else copy[key] = item;
  }
  return copy;
}

/**
 * Applies the steps, resuming from a copy of the World after each input and every `pieceMs` of simulated time.
 * `chances` counts these moments, `copies` those at which the World could be copied.
 */
export function runWithCopies(
  definition: SimulationDefinition<ShellWorld>,
  steps: readonly InputStep[],
  pieceMs: number,
  copyOf = throughJson,
): { readonly world: ShellWorld; readonly copies: number; readonly chances: number } {
  let engine = engineFor(definition, definition.start());
  let copies = 0;
  let chances = 0;
  const copy = () => {
    chances++;
    if (!engine.isRestorable()) return;
    copies++;
    engine = engineFor(definition, copyOf(engine.world));
  };
  for (const step of steps) {
    if (step.kind !== 'advance') engine.apply(step);
    else {
      const untilMs = engine.world.kernel.nowMs + step.ms;
      while (engine.world.kernel.nowMs < untilMs) {
        engine.runUntil(Math.min(untilMs, engine.world.kernel.nowMs + pieceMs));
        copy();
      }
    }
    copy();
  }
  return { world: engine.world, copies, chances };
}
