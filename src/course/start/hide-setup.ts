/**
 * Hides a Start's setup from the shell history, the scrollback and `explain`. The hosts' logs keep what a real host
 * would keep, and the World notes where the learner takes over.
 */
import type { OutputChunk, SessionState, ShellWorld } from '#shell/types.ts';
import type { Start } from './start.ts';
import { startingDataOf } from './starting-data.ts';

/** The output that the terminal would show right after login: the banner and the current prompt. */
function loginOutput(world: ShellWorld, { id, openedAtMs, promptText }: SessionState): OutputChunk[] {
  const own = world.output.filter(({ session, atMs }) => session === id && atMs >= openedAtMs);
  const banner = own.find(({ stream }) => stream === 'stdout');
  const prompt = promptText === '' ? undefined : own.findLast(({ stream }) => stream === 'prompt');
  return [banner, prompt].filter((chunk) => chunk !== undefined);
}

export function hideSetup(world: ShellWorld, { showSetup, explainSetup }: Start): void {
  if (!explainSetup) world.firstRunSeq = world.kernel.nextEventSeq;
  world.firstRunAtMs = world.kernel.nowMs;
  world.startingData = startingDataOf(world);
  const open = Object.values(world.shell.sessions).filter(({ mode }) => mode !== 'closed');
  world.shell.sessions = Object.fromEntries(open.map((session) => [session.id, session]));
  for (const session of open) session.history = [];
  if (showSetup) return;
  world.output = open.flatMap((session) => loginOutput(world, session)).sort((a, b) => a.seq - b.seq);
}
