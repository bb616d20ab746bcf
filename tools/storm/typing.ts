/** Types commands into a simulated host's terminal. */
import type { ShellWorld } from '#shell/types.ts';
import type { Engine } from '#simulator/kernel/engine.ts';

/**
 * Logs in if necessary, and returns whether the host shows a prompt. It does not while it is off or a command is
 * running.
 */
export function hasPrompt(engine: Engine<ShellWorld>, host: string): boolean {
  const { sessions } = engine.world.shell;
  if ((sessions[host]?.mode ?? 'closed') === 'closed')
    engine.apply({ kind: 'shell.open', session: host, host });
  return sessions[host]?.mode === 'prompt';
}

/** Types a line at the host's prompt. Returns false if there is no prompt. */
export function typeLine(engine: Engine<ShellWorld>, host: string, text: string): boolean {
  if (!hasPrompt(engine, host)) return false;
  engine.apply({ kind: 'shell.line', session: host, text });
  return true;
}
