/** Plays the workload and the setup of a Start, and checks that each part succeeds. */
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { type Task, waitFor } from '../base/task.ts';
import { describeFailure, runScript, type Timing, timeToPass } from '../script/run.ts';
import type { SetupLine } from '../script/script.ts';
import { parseSetup, ScriptError, type ScriptLine } from '../script/script.ts';
import type { Start, StepsReference } from './start.ts';
import { workloadPlan } from './workload.ts';

const SETUP_MS_MAX = 86_400_000;

/** Loads the setup script for a reference to a lab or the demo. */
export type SetupLoader = (reference: StepsReference) => Promise<readonly ScriptLine[]>;

interface Part {
  readonly lines: readonly ScriptLine[];
  readonly timing: Timing;
}

function* partsOf({ setup = [] }: Start, load: SetupLoader | undefined): Task<Part[]> {
  const parts: Part[] = [];
  const own: (string | SetupLine)[] = [];
  for (const entry of setup) {
    if (typeof entry === 'string' || 'line' in entry) own.push(entry);
    else if (load) {
      parts.push({ lines: parseSetup(own.splice(0)), timing: 'exact' });
      parts.push({ lines: yield* waitFor(load(entry)), timing: 'polled' });
    } else throw new Error(`The setup entry ${JSON.stringify(entry)} needs a setup loader.`);
  }
  return [...parts, { lines: parseSetup(own), timing: 'exact' }];
}

/**
 * Runs the Start's workload and setup scripts on the simulation.
 * @throws ScriptError that names the line that failed. Lines of the workload have no row.
 */
export function* playSetup(
  simulation: Simulation<ShellWorld>,
  start: Start,
  load: SetupLoader | undefined,
): Task<void> {
  const workload = workloadPlan(simulation.world, start.workload ?? {}).map((line) => ({
    ...line,
    row: undefined,
  }));
  const parts: readonly Part[] = [{ lines: workload, timing: 'exact' }, ...(yield* partsOf(start, load))];
  const total = parts.reduce((sum, { lines }) => sum + lines.length, 1);
  let typed = 0;
  for (const { lines, timing } of parts) {
    const run = runScript(lines, simulation);
    let next = run.next();
    for (; !next.done; next = run.next()) {
      const pause = next.value;
      if (pause.kind === 'typing') typed++;
      else if (pause.for === 'time' && simulation.nowMs + pause.maxMs > SETUP_MS_MAX)
        throw new Error('A setup may take at most 24 hours.', { cause: 'too-long' });
      else simulation.apply({ kind: 'advance', ms: timeToPass(pause, simulation.world, timing) });
      yield Math.min(1, typed / total);
    }
    if (next.value) throw new ScriptError(describeFailure(next.value), next.value.row);
  }
}
