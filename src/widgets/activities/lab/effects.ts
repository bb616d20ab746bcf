/** Tells the inputs whose effect may take time from those that have changed nothing. */
import type { Step } from '../../../course/exercise/exercise.ts';
import { isReadOnly } from '../../../course/how-to/read-only.ts';
import { commandsOf } from '../../../course/script/script.ts';
import type { ShellWorld } from '../../../shell/types.ts';
import type { Input } from '../../../simulator/kernel/types.ts';
import { isEventOfType } from '../../../simulator/story/event-steps.ts';

type World = Readonly<ShellWorld>;

/** The command that an input ran, typed or clicked; '' for other inputs. */
const lineOf = (input: Input): string =>
  input.kind === 'shell.line' ? input.text : input.kind === 'shell.request' ? input.line : '';

/** The exit codes of the runs of a command, oldest first. A run that has not ended has none. */
function exitCodes(input: Input, { events, shell, firstRunSeq = 0 }: World): readonly (number | undefined)[] {
  const line = lineOf(input);
  if (input.kind !== 'shell.line')
    return (shell.requests ?? []).filter((request) => request.line === line).map(({ exitCode }) => exitCode);
  if (shell.sessions[input.session]?.mode !== 'prompt') return [undefined];
  return events.flatMap((event) =>
    isEventOfType(event, 'shell.command-ended') && event.seq >= firstRunSeq && event.data.line === line
      ? event.data.exitCode
      : [],
  );
}

/** Whether a single command has failed whenever it was run. In a list of commands, an earlier one may have worked. */
export function isRefused(input: Input, world: World): boolean {
  const codes = /^[^;&|]+$/.test(lineOf(input)) ? exitCodes(input, world) : [];
  return codes.length > 0 && codes.every(Boolean);
}

/**
 * Whether time alone may bring a step forward: either its solution begins by looking and waiting, or one of the
 * learner's `inputs` may have set something in motion. A command of the solution counts even if it was refused.
 */
export function canWaitingHelp({ solution }: Step, inputs: readonly Input[], world: World): boolean {
  const first = solution.find((line) => line.kind !== 'command' || !isReadOnly(line.text));
  if (first?.kind !== 'command' && first?.kind !== 'fault') return true;
  return inputs.some((input) => {
    const line = lineOf(input);
    if (line === '') return input.kind === 'hardware.fault';
    return (
      !isReadOnly(line) &&
      (!isRefused(input, world) || commandsOf(solution).some(({ text }) => text === line))
    );
  });
}
