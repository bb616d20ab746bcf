/** Executes compound commands: loops, conditionals, groups and function definitions. */
import { setVariable } from '../environment.ts';
import { beginFrame, enterFrame, restoredFrame } from '../frames.ts';
import { expandAndEvaluate, expandToArguments, expandToField, expandToText } from '../language/expansion.ts';
import { matches } from '../language/patterns.ts';
import type { Command, List } from '../language/syntax.ts';
import type { ProgramRun, Resume, Wait } from '../types.ts';
import { evaluateTest } from './conditions.ts';
import { expansionContextOf } from './expansion-context.ts';
import { Jump, type Shell } from './shell.ts';
import { runInSubshell } from './subshell.ts';

declare module '../frames.ts' {
  interface FrameMap {
    for: { readonly words: readonly string[]; index: number; isInBody: boolean; exitCode: number };
    loop: { isInBody: boolean; exitCode: number };
    /** The progress of an `if` command. A `branch` index past the last branch means `else`. */
    if: { branch: number; isInBody: boolean };
    case: { readonly arm: number };
  }
}

type Compound = Exclude<Command, { kind: 'simple' }>;
type RunList = (shell: Shell, list: List) => ProgramRun;

/** Runs a compound command; its redirections have been opened. */
export function* executeCompound(shell: Shell, command: Compound, runList: RunList): ProgramRun {
  switch (command.kind) {
    case 'for':
      return yield* executeFor(shell, command, runList);
    case 'loop':
      return yield* executeLoop(shell, command, runList);
    case 'if':
      return yield* executeIf(shell, command, runList);
    case 'case':
      return yield* executeCase(shell, command, runList);
    case 'group':
      return yield* runList(shell, command.body);
    case 'subshell':
      return yield* runInSubshell(shell, (inner) => runList(inner, command.body));
    case 'test':
      return (yield* evaluateTest(shell, command.expression)) ? 0 : 1;
    case 'arithmetic':
      return (yield* expandAndEvaluate(expansionContextOf(shell), command.source)) === 0n ? 1 : 0;
    case 'function':
      Object.defineProperty(shell.environment.functions, command.name, {
        value: command.body,
        enumerable: true,
        configurable: true,
        writable: true,
      });
      return 0;
  }
}

interface Iteration {
  readonly exitCode: number;
  /** Whether the body ended with `break`. */
  readonly isBreak: boolean;
}

/** Runs a loop's body once. */
function* runBody(shell: Shell, body: List, runList: RunList): Generator<Wait, Iteration, Resume> {
  try {
    return { exitCode: yield* runList(shell, body), isBreak: false };
  } catch (error) {
    if (!(error instanceof Jump) || error.kind === 'return') throw error;
    if (error.count > 1) throw new Jump(error.kind, error.count - 1);
    return { exitCode: 0, isBreak: error.kind === 'break' };
  }
}

function* executeFor(shell: Shell, command: Compound & { kind: 'for' }, runList: RunList): ProgramRun {
  let frame = restoredFrame(shell, 'for');
  if (!frame) {
    const words = command.words
      ? yield* expandToArguments(expansionContextOf(shell), command.words)
      : [...shell.environment.parameters];
    frame = beginFrame<'for'>(shell, { kind: 'for', words, index: 0, isInBody: false, exitCode: 0 });
  }
  const inner = { ...shell, frame };
  for (; frame.index < frame.words.length; frame.index++) {
    if (!frame.isInBody) setVariable(shell.environment, command.name, frame.words[frame.index] ?? '');
    frame.isInBody = true;
    const round = yield* runBody(inner, command.body, runList);
    frame.isInBody = false;
    frame.exitCode = round.exitCode;
    if (round.isBreak) break;
  }
  return frame.exitCode;
}

function* executeLoop(shell: Shell, command: Compound & { kind: 'loop' }, runList: RunList): ProgramRun {
  const frame = enterFrame(shell, 'loop', () => ({ kind: 'loop', isInBody: false, exitCode: 0 }));
  const inner = { ...shell, frame };
  for (;;) {
    if (!frame.isInBody) {
      const condition = yield* runList({ ...inner, isGuarded: true }, command.condition);
      if ((condition === 0) === command.until) return frame.exitCode;
    }
    frame.isInBody = true;
    const round = yield* runBody(inner, command.body, runList);
    frame.isInBody = false;
    frame.exitCode = round.exitCode;
    if (round.isBreak) return frame.exitCode;
  }
}

function* executeIf(shell: Shell, command: Compound & { kind: 'if' }, runList: RunList): ProgramRun {
  const frame = enterFrame(shell, 'if', () => ({ kind: 'if', branch: 0, isInBody: false }));
  const inner = { ...shell, frame };
  for (; frame.branch < command.branches.length; frame.branch++) {
    const branch = command.branches[frame.branch];
    if (!branch) break;
    frame.isInBody ||= (yield* runList({ ...inner, isGuarded: true }, branch.condition)) === 0;
    if (frame.isInBody) return yield* runList(inner, branch.body);
  }
  return command.otherwise ? yield* runList(inner, command.otherwise) : 0;
}

/** The index of the first `case` arm that matches the subject, or -1. */
function* armOf(shell: Shell, command: Compound & { kind: 'case' }): Generator<Wait, number, Resume> {
  const subject = yield* expandToText(expansionContextOf(shell), command.subject);
  for (const [index, { patterns }] of command.arms.entries()) {
    for (const pattern of patterns) {
      const field = yield* expandToField(expansionContextOf(shell), pattern);
      if (matches(field, subject)) return index;
    }
  }
  return -1;
}

function* executeCase(shell: Shell, command: Compound & { kind: 'case' }, runList: RunList): ProgramRun {
  const frame =
    restoredFrame(shell, 'case') ??
    beginFrame<'case'>(shell, { kind: 'case', arm: yield* armOf(shell, command) });
  const arm = command.arms[frame.arm];
  return arm ? yield* runList({ ...shell, frame }, arm.body) : 0;
}
