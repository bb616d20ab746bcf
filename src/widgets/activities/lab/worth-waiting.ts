/**
 * Decides whether it is worth letting simulated time pass in a lab. An input is what the learner did: a typed
 * command, a button of the web interface (which runs a command too), or an injected fault.
 */
import type { Step } from '#course/exercise/exercise.ts';
import { isReadOnly } from '#course/how-to/read-only.ts';
import { commandsOf } from '#course/script/script.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';

type World = Readonly<ShellWorld>;

/** The command line that an input ran; '' if it ran none. */
function commandLineOf(input: Input): string {
  if (input.kind === 'shell.line') return input.text;
  return input.kind === 'shell.request' ? input.line : '';
}

/** The exit code of each time that the input's command was run, or undefined while it is still running. */
function exitCodes(input: Input, { events, shell, firstRunSeq = 0 }: World): readonly (number | undefined)[] {
  const line = commandLineOf(input);
  if (input.kind !== 'shell.line')
    return (shell.requests ?? []).filter((request) => request.line === line).map(({ exitCode }) => exitCode);
  const isRunning = shell.sessions[input.session]?.mode !== 'prompt';
  if (isRunning) return [undefined];
  return events.flatMap((event) =>
    isEventOfType(event, 'shell.command-ended') && event.seq >= firstRunSeq && event.data.line === line
      ? event.data.exitCode
      : [],
  );
}

/**
 * Whether the input's command has failed every time, so that it has no effect to wait for. A line with several
 * commands never counts, because an earlier one may have worked.
 */
export function isRefused(input: Input, world: World): boolean {
  const isSingleCommand = /^[^;&|]+$/.test(commandLineOf(input));
  if (!isSingleCommand) return false;
  const codes = exitCodes(input, world);
  return codes.length > 0 && codes.every((code) => code !== undefined && code !== 0);
}

/**
 * Whether time alone may bring a step forward: either its sample solution changes nothing before it waits, or one of
 * the learner's `inputs` may have started something. A command of the solution counts even if it was refused.
 */
export function canWaitingHelp({ solution }: Step, inputs: readonly Input[], world: World): boolean {
  const firstAction = solution.find((line) => line.kind !== 'command' || !isReadOnly(line.text));
  const beginsWithChange = firstAction?.kind === 'command' || firstAction?.kind === 'fault';
  if (!beginsWithChange) return true;
  return inputs.some((input) => {
    const line = commandLineOf(input);
    if (line === '') return input.kind === 'hardware.fault';
    if (isReadOnly(line)) return false;
    return !isRefused(input, world) || commandsOf(solution).some(({ text }) => text === line);
  });
}
