/** Measures how the time to replay a saved run grows with its length. */

import { runSync } from '../../src/course/base/task.ts';
import { replayRun } from '../../src/course/run/replay.ts';
import { DUAL_NODE } from '../../src/course/start/presets.ts';
import { simulationOf } from '../../src/course/start/simulation.ts';
import type { JournalEntry } from '../../src/simulator/kernel/simulation.ts';
import { measureCpuMs } from './measure.ts';

const LINES = ['pvecm status', 'zfs list', 'ha-manager status', 'qm list', 'pvesr status'];
const LINE_EVERY_MS = 5000;
const HOUR_MS = 3_600_000;

function replayMs(commands: number, endMs = commands * LINE_EVERY_MS): number {
  const entries = Array.from(
    { length: commands },
    (_, at): JournalEntry => ({
      atMs: at * LINE_EVERY_MS,
      input: { kind: 'shell.line', session: 'PMX1', text: LINES[at % LINES.length] ?? '' },
    }),
  );
  const simulation = simulationOf(DUAL_NODE, { keepsCheckpoints: true });
  return measureCpuMs(() => runSync(replayRun(simulation, { entries, startMs: 0, endMs })));
}

const growth = (shortMs: number, longMs: number) => ({ shortMs, longMs, factor: longMs / shortMs });

export function measureReplay() {
  // Warms up the JIT compiler.
  replayMs(500);
  return {
    from500To5000Commands: growth(replayMs(500), replayMs(5000)),
    from2To20Hours: growth(replayMs(0, 2 * HOUR_MS), replayMs(0, 20 * HOUR_MS)),
  };
}
