/** The instructions that the demo player gives to the page that displays it. */

import type { Step } from '../exercise/exercise.ts';
import { type Pause, runScript, type ScriptFailure, type Wait } from '../script/run.ts';
import type { ScriptTarget } from '../script/target.ts';
import type { ShellReason } from '../web-interface/shell-reasons.ts';

/** Something for the audience to see. No virtual time passes meanwhile. */
export type Cue =
  /** Append one character to this session's input, unless it is secret. */
  | {
      readonly kind: 'type';
      readonly session: string;
      readonly character: string;
      readonly isSecret: boolean;
    }
  /** The line was entered: empty the input. */
  | { readonly kind: 'enter'; readonly session: string; readonly line: string; readonly isSecret: boolean }
  /** Move the pointer to the element with this `data-control`, which is used next. */
  | { readonly kind: 'point'; readonly control: string }
  /** One more character was typed into a dialog field. */
  | { readonly kind: 'fill' }
  /** Leave time to read the page or task viewer, or to see what the step has shown so far. */
  | { readonly kind: 'read'; readonly what: 'page' | 'task' | 'stage' }
  /** The next command is typed because the web interface has no equivalent. */
  | { readonly kind: 'shell'; readonly reason: ShellReason };

export type Instruction =
  | Cue
  /** Let virtual time pass, then request the next instruction. */
  | Wait
  /** The step was played and all of its goals are met. */
  | { readonly kind: 'step-done'; readonly step: string }
  | { readonly kind: 'failed'; readonly step: string; readonly failure: ScriptFailure }
  /** The last step is done. */
  | { readonly kind: 'finished' }
  /** The player is paused, has failed or was taken over by the user. Nothing happens until a button is pressed. */
  | { readonly kind: 'idle' };

export type Instructions = Generator<Instruction, ScriptFailure | undefined, void>;

export type CuedRun = Generator<Pause | Cue, ScriptFailure | undefined, void>;

/** Expands each line that the script types into one `type` cue per character and a final `enter` cue. */
export function* withTyping(run: CuedRun): Instructions {
  let next = run.next();
  while (!next.done) {
    const pause = next.value;
    if (pause.kind !== 'typing') {
      yield pause;
      next = run.next();
      continue;
    }
    const { session, line, isSecret } = pause;
    for (const character of line) yield { kind: 'type', session, character, isSecret };
    next = run.next();
    yield { kind: 'enter', session, line: isSecret ? '' : line, isSecret };
  }
  return next.value;
}

/** Plays the solution, waits for the goals, and then shows the outcome. Returns why it failed, if it did. */
export function* instructionsOf(
  { solution, goals, verify = [], timeoutMs }: Step,
  stage: ScriptTarget,
): Instructions {
  const failure = yield* withTyping(runScript(solution, stage, { goals, timeoutMs }));
  return failure ?? (yield* withTyping(runScript(verify, stage, { timeoutMs })));
}

/**
 * Adds time at the end of a step whose result replaces what the audience has been watching: the picture of a
 * fault, or the terminal before the figures of the outage.
 */
export function* withFinalLook(step: Step, instructions: Instructions): Instructions {
  const failure = yield* instructions;
  const isReplaced = step.showsOutage || step.solution.some(({ kind }) => kind === 'fault');
  if (isReplaced && !failure) yield { kind: 'read', what: 'stage' };
  return failure;
}
