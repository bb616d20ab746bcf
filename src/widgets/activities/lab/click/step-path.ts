/**
 * Adapts a lab step to the learner's input mode: Click mode (the web interface) or Type mode (the shell). A path is
 * the step's solution as a list of moves, such as clicks and commands.
 */
import type { Step } from '../../../../course/exercise/exercise.ts';
import { type ClickPathMove, clickPath } from '../../../../course/web-interface/path.ts';
import type { Lang } from '../../../../i18n/language.ts';
import type { ShellWorld } from '../../../../shell/types.ts';
import { clickTexts } from './texts.ts';

/**
 * Returns the click path of a step's solution. It uses the shell where a page of the web interface would not answer
 * the step's questions.
 */
export function stepPath({ solution, inShell = [] }: Step, world: ShellWorld): readonly ClickPathMove[] {
  return clickPath(solution, world).map((move) =>
    move.kind === 'click' && inShell.includes(move.command.text)
      ? { kind: 'shell', command: move.command, reason: move.lacks === 'votes' ? 'votes' : 'detail' }
      : move,
  );
}

/** The step's solution as it is written, for Type mode. */
export function typedPath({ solution }: Step): readonly ClickPathMove[] {
  return solution.map((line) =>
    line.kind === 'command' ? { kind: 'shell', command: line, reason: 'detail' } : { kind: 'line', line },
  );
}

/** Returns the task text for Click mode. Drops its closing sentence about commands if no move uses the shell. */
export function taskForClicks({ task }: Step, moves: readonly ClickPathMove[], lang: Lang): string {
  if (moves.some(({ kind }) => kind === 'shell')) return task;
  return task.split(new RegExp(clickTexts(lang)('terminalSentencePattern')))[0] ?? task;
}
