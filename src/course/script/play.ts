/** Plays a script line by line and returns the terminal output, for `npm run shell -- --script` and for lessons. */
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { ensureSession } from './directives.ts';
import { runScript, timeToPass } from './run.ts';
import type { ScriptLine } from './script.ts';

export { parseScriptLine, type ScriptLine } from './script.ts';

/** The session whose terminal is shown. */
export interface Viewpoint {
  session: string;
}

/** The output of one session from the chunk index `from` on. */
function shownSince(simulation: Simulation<ShellWorld>, from: number, session: string): string {
  return simulation.world.output
    .slice(from)
    .filter((chunk) => chunk.session === session)
    .map((chunk) => chunk.text)
    .join('');
}

function promptOf(simulation: Simulation<ShellWorld>, session: string): string {
  return simulation.world.shell.sessions[session]?.promptText ?? '';
}

/** Strips the echo of the typed line and the trailing prompt. */
function withoutEcho(shown: string, text: string, prompt: string): string {
  const body = text !== '' && shown.startsWith(`${text}\n`) ? shown.slice(text.length + 1) : shown;
  const isWaiting = prompt !== '' && body.endsWith(prompt) && prompt.endsWith('# ');
  const bare = isWaiting ? body.slice(0, -prompt.length) : body;
  return bare === '' || bare.endsWith('\n') ? bare : `${bare}\n`;
}

/** Executes one line and returns the shown terminal's output: empty, or lines that end with a line feed. */
export function playLine(simulation: Simulation<ShellWorld>, line: ScriptLine, view: Viewpoint): string {
  if ('host' in line) view.session = line.host;
  const { session } = view;
  const isTyped = line.kind === 'command' || line.kind === 'answer';
  let from = simulation.world.output.length;
  if (isTyped) {
    ensureSession(simulation, session);
    // The login banner is left out, but not the reason why a login failed.
    if (simulation.world.shell.sessions[session]?.mode !== 'closed') from = simulation.world.output.length;
  }
  for (const next of runScript([line], simulation, { host: session })) {
    if (next.kind !== 'wait') continue;
    const ms = next.for === 'time' ? next.maxMs : timeToPass(next, simulation.world, 'exact');
    simulation.apply({ kind: 'advance', ms });
  }
  return withoutEcho(
    shownSince(simulation, from, session),
    isTyped ? line.text : '',
    promptOf(simulation, session),
  );
}
