/** Plays a script and prints a transcript: for authors and tests. */

import { playLine } from '../../course/script/play.ts';
import { parseTranscript } from '../../course/script/script.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { Simulation } from '../../simulator/kernel/simulation.ts';

/** Runs a script and returns its transcript: each line, followed by its output. */
export function playScript(simulation: Simulation<ShellWorld>, script: string, firstHost: string): string {
  const view = { session: firstHost };
  const rows = script.split(/\r*\n|\r/).map((text) => text.trimStart());
  return parseTranscript(rows)
    .map((line) => {
      const shown = playLine(simulation, line, view);
      return line.kind === 'node' ? '' : `${rows[line.row ?? 0]}\n${shown}`;
    })
    .join('');
}
