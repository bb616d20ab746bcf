/** Plays a script and prints a transcript: for authors and tests. */

import { parseScriptLine, playLine } from '../../course/script/play.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { Simulation } from '../../simulator/kernel/simulation.ts';

/** Runs a script and returns its transcript: each line, followed by its output. */
export function playScript(simulation: Simulation<ShellWorld>, script: string, firstHost: string): string {
  const view = { session: firstHost };
  return script
    .split(/\r*\n|\r/)
    .map((text) => text.trimStart())
    .map((text) => {
      const line = parseScriptLine(text);
      if (line === undefined) return '';
      const shown = playLine(simulation, line, view);
      return line.kind === 'node' ? '' : `${text}\n${shown}`;
    })
    .join('');
}
