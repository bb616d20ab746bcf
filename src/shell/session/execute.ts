/** The shell interpreter: executes command lists and pipelines and determines their exit codes. */

import { beginFrame, enterFrame, restoredFrame, waitIn } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import { ExpansionFault, SyntaxFault, UnfinishedInput } from '../language/faults.ts';
import { parse } from '../language/parser.ts';
import type { AndOr, Command, List, Pipeline } from '../language/syntax.ts';
import { LimitExceeded } from '../limits.ts';
import type { ProgramRun } from '../types.ts';
import { startBackground } from './background.ts';
import { executeCompound } from './compound.ts';
import { DEPTH_MAX } from './expansion-context.ts';
import { stopAtLimit } from './fork.ts';
import { executeStages } from './pipeline.ts';
import { flushOutput } from './process.ts';
import { type OpenedRedirects, openRedirects, streamsOf } from './redirects.ts';
import { InvalidRegex } from './regex-test.ts';
import { printError, type Shell, ShellExit } from './shell.ts';
import { executeSimple } from './simple.ts';
import { printTimes } from './timing.ts';

declare module '../frames.ts' {
  interface FrameMap {
    list: { index: number; exitCode: number };
    /** The progress of an `&&`/`||` list. `index` 0 is the first pipeline, 1 the one after the first operator. */
    'and-or': { index: number; exitCode: number };
    pipeline: { readonly startedAtMs: number; hasTurned: boolean };
    redirected: { readonly opening: OpenedRedirects };
  }
}

/** Yields to other coroutines, and lets virtual time pass during an endless loop. */
const YIELD_TO_SCHEDULER = { for: 'condition', isMet: () => true, isBetweenCommands: true } as const;

/** Runs a list and returns the exit code of its last command. */
export function* executeList(shell: Shell, list: List): ProgramRun {
  const frame = enterFrame(shell, 'list', () => ({ kind: 'list', index: 0, exitCode: 0 }));
  const inner = { ...shell, frame };
  for (; frame.index < list.length; frame.index++) {
    const item = list[frame.index];
    if (!item) break;
    if (item.isBackground) startBackground(shell, item, executeAndOr);
    frame.exitCode = item.isBackground ? 0 : yield* executeAndOr(inner, item.andOr);
    shell.environment.lastExit = frame.exitCode;
  }
  return frame.exitCode;
}

/** Runs pipelines joined by `&&` and `||`. */
export function* executeAndOr(shell: Shell, { first, rest }: AndOr): ProgramRun {
  const frame = enterFrame(shell, 'and-or', () => ({ kind: 'and-or', index: 0, exitCode: 0 }));
  const inner = { ...shell, frame };
  for (; frame.index <= rest.length; frame.index++) {
    const link = rest[frame.index - 1];
    if (link && (link.operator === '&&') !== (frame.exitCode === 0)) continue;
    const isLast = frame.index === rest.length;
    frame.exitCode = yield* executePipeline(inner, link?.pipeline ?? first, isLast);
    if (!isLast) shell.environment.lastExit = frame.exitCode;
  }
  return frame.exitCode;
}

function* executePipeline(shell: Shell, pipeline: Pipeline, isLast: boolean): ProgramRun {
  const frame = enterFrame(shell, 'pipeline', () => ({
    kind: 'pipeline',
    startedAtMs: shell.runtime.ctx.nowMs,
    hasTurned: false,
  }));
  if (!frame.hasTurned) yield waitIn(frame, YIELD_TO_SCHEDULER);
  frame.hasTurned = true;
  const isGuarded = shell.isGuarded || pipeline.isNegated || !isLast;
  const inner = { ...shell, isGuarded, frame };
  const exitCode = yield* executeTimed(inner, pipeline, frame.startedAtMs);
  if (pipeline.isNegated) return exitCode === 0 ? 1 : 0;
  if (exitCode !== 0 && !isGuarded && shell.environment.options.includes('e')) throw new ShellExit(exitCode);
  return exitCode;
}

/** Runs the commands of a pipeline. With `time`, the timing is printed even if the pipeline is interrupted. */
function* executeTimed(shell: Shell, pipeline: Pipeline, startedAtMs: number): ProgramRun {
  const printTiming = () => printTimes(shell, pipeline, shell.runtime.ctx.nowMs - startedAtMs);
  try {
    const exitCode = yield* executeCommands(shell, pipeline.commands);
    printTiming();
    return exitCode;
  } catch (error) {
    if (error instanceof Interrupted || error instanceof ShellExit) printTiming();
    throw error;
  }
}

function* executeCommands(shell: Shell, commands: readonly Command[]): ProgramRun {
  const [first, second] = commands;
  if (!first) return 0;
  return second ? yield* executeStages(shell, commands, executeCommand) : yield* executeCommand(shell, first);
}

/** Runs one command with its redirections. An expansion error is printed and gives exit code 1. */
function* executeCommand(shell: Shell, command: Command): ProgramRun {
  try {
    if (command.kind === 'simple') return yield* executeSimple(shell, command);
    if (command.redirects.length === 0) return yield* executeCompound(shell, command, executeList);
    return yield* executeRedirected(shell, command);
  } catch (error) {
    if (error instanceof LimitExceeded) stopAtLimit(shell, error);
    if (error instanceof InvalidRegex) return 2;
    if (!(error instanceof ExpansionFault)) throw error;
    printError(shell, error.message);
    return 1;
  }
}

function* executeRedirected(shell: Shell, command: Exclude<Command, { kind: 'simple' }>): ProgramRun {
  let frame = restoredFrame(shell, 'redirected');
  if (!frame) {
    const opening = yield* openRedirects(shell, command.redirects);
    if (!opening) return 1;
    frame = beginFrame<'redirected'>(shell, { kind: 'redirected', opening });
  }
  const inner = { ...shell, frame, streams: streamsOf(shell, frame.opening) };
  return flushOutput(inner, shell.label, yield* executeCompound(inner, command, executeList));
}

/** Parses and runs `source`. A syntax error is printed and gives exit code 2; `exit` ends only `source`. */
export function* interpret(shell: Shell, source: string): ProgramRun {
  if (shell.depth > DEPTH_MAX) {
    printError(shell, 'maximum nesting level exceeded');
    return 1;
  }
  try {
    return yield* executeList(shell, parse(source));
  } catch (error) {
    if (error instanceof ShellExit) return error.exitCode;
    if (!(error instanceof SyntaxFault || error instanceof UnfinishedInput)) throw error;
    printError(shell, error.message);
    return 2;
  }
}
