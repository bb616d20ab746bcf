/** What a player asks of the page that shows it. */
import type { Step } from '../exercise/exercise.ts';
import { type Failure, runScript, type ScriptRun, type Wait } from '../script/run.ts';
import type { Stage } from '../script/stage.ts';

export type Instruction =
  /** Show one more character in this session's input; nothing is shown of a secret. */
  | {
      readonly kind: 'type';
      readonly session: string;
      readonly character: string;
      readonly isSecret: boolean;
    }
  /** The line was entered: empty the input. */
  | { readonly kind: 'enter'; readonly session: string; readonly line: string; readonly isSecret: boolean }
  /** Let virtual time pass, then ask again. */
  | Wait
  /** The step was played and all of its goals are met. */
  | { readonly kind: 'step-done'; readonly step: string }
  | { readonly kind: 'failed'; readonly step: string; readonly failure: Failure }
  /** The last step is done. */
  | { readonly kind: 'finished' }
  /** Paused, taken over, failed: nothing to do until a button is pressed. */
  | { readonly kind: 'idle' };

export type Instructions = Generator<Instruction, Failure | undefined, void>;

function* withTyping(run: ScriptRun): Instructions {
  let next = run.next();
  while (!next.done) {
    const pause = next.value;
    if (pause.kind === 'wait') {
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
  stage: Stage,
): Instructions {
  const failure = yield* withTyping(runScript(solution, stage, { goals, timeoutMs }));
  return failure ?? (yield* withTyping(runScript(verify, stage, { timeoutMs })));
}
