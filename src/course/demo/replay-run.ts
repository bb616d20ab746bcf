/** Plays one recorded step: the same inputs with the same delays, with lines typed character by character. */
import type { Input } from '../../simulator/kernel/types.ts';
import type { Stage } from '../script/stage.ts';
import type { Instruction } from './instruction.ts';
import type { Replay, ScriptStep } from './screenplay.ts';

export class ReplayRun {
  readonly #step: ScriptStep;
  readonly #replay: Replay;
  readonly #stage: Stage;
  #index = 0;
  #typed = 0;
  #sinceMs: number;

  constructor(step: ScriptStep, replay: Replay, stage: Stage) {
    this.#step = step;
    this.#replay = replay;
    this.#stage = stage;
    this.#sinceMs = stage.world.kernel.nowMs;
  }

  next(): Instruction {
    const waitedMs = this.#stage.world.kernel.nowMs - this.#sinceMs;
    const action = this.#replay.actions[this.#index];
    if (waitedMs < (action?.afterMs ?? this.#replay.waitMs))
      return { kind: 'wait', for: 'check', session: '' };
    if (!action) return this.#finish(waitedMs);
    if (action.input.kind === 'shell.line') return this.#type(action.input);
    this.#apply(action.input);
    return this.next();
  }

  #apply(input: Input): void {
    this.#stage.apply(input);
    this.#index++;
    this.#typed = 0;
    this.#sinceMs = this.#stage.world.kernel.nowMs;
  }

  #modeOf(session: string) {
    return this.#stage.world.shell.sessions[session]?.mode ?? 'closed';
  }

  #type(input: Extract<Input, { kind: 'shell.line' }>): Instruction {
    const { session, text } = input;
    if (this.#modeOf(session) === 'closed') this.#stage.apply({ kind: 'shell.open', session, host: session });
    const mode = this.#modeOf(session);
    if (mode === 'closed')
      return { kind: 'failed', step: this.#step.id, failure: { kind: 'no-terminal', session } };
    const isSecret = mode === 'secret';
    const character = text.charAt(this.#typed++);
    if (character !== '') return { kind: 'type', session, character, isSecret };
    this.#apply(input);
    return { kind: 'enter', session, line: isSecret ? '' : text, isSecret };
  }

  /** After an edit of the demo, a command may take longer than it did in the recording. */
  #finish(waitedMs: number): Instruction {
    const { id, commands, timeoutMs } = this.#step;
    const [command] = commands;
    if (!command || this.#replay.keepsRunning || this.#modeOf(command.on) !== 'busy')
      return { kind: 'step-done', step: id };
    if (waitedMs <= this.#replay.waitMs + timeoutMs)
      return { kind: 'wait', for: 'prompt', session: command.on };
    return {
      kind: 'failed',
      step: id,
      failure: { kind: 'timeout', session: command.on, line: command.line },
    };
  }
}
