/** Rewrites a run's clicks as the commands that they stand for, so that a demo can play them in either form. */
import type { ShellWorld } from '#shell/types.ts';
import type { JournalEntry, Simulation } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { Task } from '../base/task.ts';

/** Time slices: short while a clicked command may prompt for input, longer otherwise. */
const ASKING_SLICE_MS = 100;
const SLICE_MS = 1000;

export interface RecordedRun {
  readonly entries: readonly JournalEntry[];
  readonly startMs: number;
  readonly endMs: number;
}

export function isAtPrompt(world: Readonly<ShellWorld>, session: string): boolean {
  const state = world.shell.sessions[session];
  return state?.mode === 'prompt' && state.pendingInput === '';
}

/**
 * Replays `run` on a fresh `simulation` and replaces each click with its typed command. A click is kept if its host's
 * terminal is busy, closed or logged in to another host.
 */
export function* clicksAsCommands(simulation: Simulation<ShellWorld>, run: RecordedRun): Task<RecordedRun> {
  const shiftMs = simulation.nowMs - run.startMs;
  const entries: JournalEntry[] = [];
  /**
   * For each host whose terminal is running a converted click, the answers that the command has not yet prompted for.
   */
  const running = new Map<string, string[]>();
  const apply = (input: Input) => {
    entries.push({ atMs: simulation.nowMs - shiftMs, input });
    simulation.apply(input);
  };
  const answerQuestions = () => {
    for (const [session, answers] of running) {
      const mode = () => simulation.world.shell.sessions[session]?.mode;
      const isAsking = () => mode() === 'question' || mode() === 'secret';
      while (isAsking() && answers.length > 0)
        apply({ kind: 'shell.line', session, text: answers.shift() ?? '' });
      if (isAsking()) apply({ kind: 'shell.key', session, key: 'ctrl-d' });
      if (mode() === 'prompt' || mode() === 'closed') running.delete(session);
    }
  };
  function* advanceTo(atMs: number): Task<void> {
    while (simulation.nowMs < atMs + shiftMs) {
      const sliceMs = running.size > 0 ? ASKING_SLICE_MS : SLICE_MS;
      simulation.apply({ kind: 'advance', ms: Math.min(sliceMs, atMs + shiftMs - simulation.nowMs) });
      answerQuestions();
      yield 0;
    }
  }
  const isFree = (host: string) =>
    isAtPrompt(simulation.world, host) && simulation.world.shell.sessions[host]?.host === host;

  for (const { atMs, input } of run.entries) {
    yield* advanceTo(atMs);
    if (input.kind === 'shell.request' && isFree(input.host)) {
      running.set(input.host, [...(input.answers ?? [])]);
      apply({ kind: 'shell.line', session: input.host, text: input.line });
    } else apply(input);
    answerQuestions();
  }
  yield* advanceTo(run.endMs);
  return { ...run, entries };
}
