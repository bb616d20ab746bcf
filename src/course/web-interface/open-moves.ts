/**
 * Works out which moves (clicks, commands, faults and waits) of a lab step's solution remain, from the learner's
 * inputs since the step began.
 */

import type { ShellWorld } from '#shell/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { splitList } from '#simulator/settings/values.ts';
import { formatFault } from '../script/directives.ts';
import type { Command } from '../script/script.ts';
import { type Click, contextOf, fillForm } from './action.ts';
import { findAction } from './actions/index.ts';
import type { ClickTarget } from './make-gesture.ts';
import { type ClickPathMove, clickPath } from './path.ts';
import { statementsOf } from './statements.ts';

export interface StepSoFar extends Pick<ClickTarget, 'world' | 'browser' | 'text'> {
  readonly inputs: readonly Input[];
  /** The moves that only open a page or window, and whose page or window the learner has already seen. */
  readonly seen: ReadonlySet<ClickPathMove>;
  /** Whether the step has goals and all of them are met. */
  readonly hasMetGoals: boolean;
  readonly hasMetFirstGoal: boolean;
  /**
   * Whether only the step's questions are left. A failed request then counts as a completed move, because the
   * questions may be about that failure.
   */
  readonly isAsking: boolean;
}

/** Whether the move can change the cluster. Other moves only view a page, copy a value or wait. */
export function isChange(move: ClickPathMove): boolean {
  if (move.kind === 'line') return move.line.kind === 'fault';
  return move.kind === 'shell' || findAction(move.click.action ?? '')?.request !== undefined;
}

const wordsOf = (line: string) => line.replace(/['"]/g, '').trim().split(/\s+/);

/** Whether the typed line contains the wanted command. Extra options, such as `-y`, are allowed. */
function containsCommand(typed: string, wanted: string): boolean {
  const needed = wordsOf(wanted);
  return statementsOf(typed).some(({ source }) => {
    const given = wordsOf(source);
    return given[0] === needed[0] && needed.every((word) => given.includes(word));
  });
}

/** Whether this command is the latest in its terminal and has not ended. */
export function isRunning({ host, text }: Command, world: ShellWorld): boolean {
  const { mode = 'closed', history = [] } = world.shell.sessions[host] ?? {};
  return mode !== 'prompt' && mode !== 'closed' && isLatest(text, history);
}

function isLatest(text: string, history: readonly string[]): boolean {
  return statementsOf(text).some(({ source }) => containsCommand(history.at(-1) ?? '', source));
}

/** The position of the input that completed the command, or -1. */
function findTyped(command: Command, after: number, { inputs, world }: StepSoFar): number {
  const { host, text, answers = [], stopWhen } = command;
  const { history = [], lastExit = 0 } = world.shell.sessions[host] ?? {};
  const wasAborted = answers.length > 0 && lastExit !== 0 && isLatest(text, history);
  if (stopWhen ? !stopWhen.isMet(world) : isRunning(command, world) || wasAborted) return -1;
  const found = statementsOf(text).map(({ source }) =>
    inputs.findIndex(
      (input, at) =>
        at > after &&
        input.kind === 'shell.line' &&
        input.session === host &&
        containsCommand(input.text, source),
    ),
  );
  return found.includes(-1) ? -1 : Math.max(...found);
}

const clicksByInput = new WeakMap<Input, readonly Click[]>();

/** Returns the web interface clicks equivalent to an input, whether it was clicked or typed. */
function clicksOf(input: Input, world: ShellWorld): readonly Click[] {
  if (input.kind !== 'shell.line' && input.kind !== 'shell.request') return [];
  const [host, text] = input.kind === 'shell.line' ? [input.session, input.text] : [input.host, input.line];
  const clicks =
    clicksByInput.get(input) ??
    clickPath([{ kind: 'command', host, text }], world).flatMap((move) =>
      move.kind === 'click' ? [move.click] : [],
    );
  clicksByInput.set(input, clicks);
  return clicks;
}

/**
 * Whether two clicks perform the same action with the same values. A field that only one of them sets is treated as a
 * default and ignored.
 */
function isSameClick(made: Click, wanted: Click): boolean {
  const sorted = (value: string) => splitList(value).sort().join();
  const agrees = ([name, value]: [string, string]) => {
    const given = made.values?.[name];
    return !given || sorted(given) === sorted(value);
  };
  return (
    made.action === wanted.action &&
    made.resource === wanted.resource &&
    made.row === wanted.row &&
    Object.entries(wanted.values ?? {}).every(agrees)
  );
}

/**
 * Whether the input at index `at` failed. For a typed line this is known only while it is the latest in its terminal.
 */
function hasFailed(at: number, { inputs, world }: StepSoFar): boolean {
  const input = inputs[at];
  if (input?.kind === 'shell.line') {
    const { mode, history = [], lastExit = 0 } = world.shell.sessions[input.session] ?? {};
    return mode === 'prompt' && lastExit !== 0 && history.at(-1) === input.text;
  }
  const later = inputs.slice(at).filter(({ kind }) => kind === 'shell.request').length;
  return Boolean(world.shell.requests?.at(-later)?.exitCode);
}

/**
 * Returns the index of an input that replaced the step's only fault with an equivalent one, such as pulling the
 * cables in the cluster picture, or -1.
 */
function findOtherFault(
  move: ClickPathMove,
  moves: readonly ClickPathMove[],
  { inputs, hasMetFirstGoal }: StepSoFar,
): number {
  const isOnlyFault = move.kind === 'line' && moves.every((other) => other === move || !isChange(other));
  return isOnlyFault && hasMetFirstGoal ? inputs.findLastIndex(({ kind }) => kind === 'hardware.fault') : -1;
}

/** The position of the input that made this change, or -1. A Shell command counts only after position `after`. */
function findChange(move: ClickPathMove, after: number, soFar: StepSoFar): number {
  const { inputs, world, isAsking } = soFar;
  if (move.kind === 'shell') return findTyped(move.command, after, soFar);
  return inputs.findIndex((input, at) => {
    if (move.kind === 'click')
      return (
        clicksOf(input, world).some((click) => isSameClick(click, move.click)) &&
        (isAsking || !hasFailed(at, soFar))
      );
    const { line } = move;
    return (
      line.kind === 'fault' &&
      input.kind === 'hardware.fault' &&
      formatFault(input.fault) === formatFault(line.fault)
    );
  });
}

function isWaitOver(move: ClickPathMove, world: ShellWorld): boolean {
  if (move.kind !== 'line' || move.line.kind !== 'until') return false;
  return move.line.conditions.every(({ isMet }) => isMet(world));
}

/** Returns the index of the last move that the learner no longer needs, however they met the goals. */
function lastUnneededIndex(moves: readonly ClickPathMove[], { world, hasMetGoals }: StepSoFar): number {
  if (!hasMetGoals) return -1;
  const waited = moves.findLastIndex((move) => isWaitOver(move, world));
  if (waited >= 0) return waited;
  // Keep a final shell command, because it prints the output that the question is about.
  return moves.findLastIndex(
    (move, at) => isChange(move) && !(move.kind === 'shell' && at === moves.length - 1),
  );
}

function isCopied(click: Click, { world, text, browser }: StepSoFar): boolean {
  const action = findAction(click.action ?? '');
  if (!action || browser.copied === undefined) return false;
  const context = contextOf({ world, host: click.host, text }, click);
  return fillForm(action, context, {})?.form.copies === browser.copied;
}

/** Whether both moves run the same shell command. The learner may run it on the hosts in any order. */
function isSameCommand(one: ClickPathMove, other: ClickPathMove): boolean {
  return one.kind === 'shell' && other.kind === 'shell' && one.command.text === other.command.text;
}

export function remainingMoves(moves: readonly ClickPathMove[], soFar: StepSoFar): ClickPathMove[] {
  const passed = lastUnneededIndex(moves, soFar);
  const madeAt = new Map<ClickPathMove, number>();
  for (const move of moves.slice(passed + 1).filter(isChange)) {
    const earlier = [...madeAt].flatMap(([other, at]) => (isSameCommand(move, other) ? [] : [at]));
    const isEarly = move.kind === 'shell' && earlier.includes(-1);
    const at = isEarly ? -1 : findChange(move, Math.max(-1, ...earlier), soFar);
    madeAt.set(move, at >= 0 ? at : findOtherFault(move, moves, soFar));
  }
  const isMade = (move: ClickPathMove) => (madeAt.get(move) ?? -1) >= 0;
  const lastMade = moves.findLastIndex(isMade);
  const open: ClickPathMove[] = [];
  for (const [at, move] of moves.entries()) {
    if (at <= passed || isMade(move) || (at < lastMade && !isChange(move))) continue;
    if (isWaitOver(move, soFar.world)) continue;
    if (move.kind === 'click' && (soFar.seen.has(move) || isCopied(move.click, soFar))) continue;
    // Keep a pause, key press or prompt reply only if the move before it also remains.
    const isTrailing = move.kind === 'line' && move.line.kind !== 'until' && !isChange(move);
    if (!isTrailing || (open.length > 0 && open.at(-1) === moves[at - 1])) open.push(move);
  }
  return open;
}
