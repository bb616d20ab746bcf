/** Saves the results of a command's `$(…)` substitutions, so that it can be resumed while one of them is running. */
import { copyEnvironment, getVariable } from '../environment.ts';
import { enterFrame, type FrameOf } from '../frames.ts';
import type { Command, WordPart } from '../language/syntax.ts';
import type { ShellEnvironment } from '../types.ts';
import type { Shell } from './shell.ts';

declare module '../frames.ts' {
  interface FrameMap {
    /** The finished and running `$(…)` of a command whose words are being expanded. */
    substitutions: {
      readonly done: { readonly text: string; readonly exitCode: number }[];
      running?: RunningSubstitution;
    };
  }
}

/** A running `$(…)` and its output so far. */
interface RunningSubstitution {
  readonly environment: ShellEnvironment;
  text: string;
}

type Simple = Command & { kind: 'simple' };

function partsOf({ words, assignments }: Simple): readonly WordPart[] {
  return [...words, ...assignments.map(({ value }) => value)].flat();
}

/** Whether the command contains a command substitution. */
export function hasSubstitution(command: Simple): boolean {
  return partsOf(command).some(({ kind }) => kind === 'command');
}

/** Whether the text contains glob characters. Their matches may change before the words are expanded again. */
export function hasWildcard(text: string): boolean {
  return /[*?[]/.test(text);
}

/** Whether a word part expands to the same value later. */
function isStable({ environment }: Shell, part: WordPart): boolean {
  switch (part.kind) {
    case 'text':
      return part.isQuoted || !hasWildcard(part.text);
    case 'command':
      return true;
    case 'parameter':
      return (
        part.operation === undefined &&
        (/^(?:\d+|[@*#])$/.test(part.name) || getVariable(environment, part.name) !== undefined)
      );
    case 'arithmetic':
      return false;
  }
}

/**
 * Enters the frame that saves substitution results. Undefined if there are none, or the words cannot safely be
 * expanded again.
 */
export function enterSubstitutionFrame(shell: Shell, command: Simple): FrameOf<'substitutions'> | undefined {
  if (!hasSubstitution(command) || !partsOf(command).every((part) => isStable(shell, part))) return undefined;
  return enterFrame(shell, 'substitutions', () => ({ kind: 'substitutions', done: [] }));
}

/** Returns the `$(…)` being resumed, or starts a new one on a copy of the environment. */
export function currentSubstitution(
  shell: Shell,
  frame: FrameOf<'substitutions'> | undefined,
): RunningSubstitution {
  const running = frame?.running ?? { environment: copyEnvironment(shell.environment), text: '' };
  if (frame) frame.running = running;
  return running;
}
