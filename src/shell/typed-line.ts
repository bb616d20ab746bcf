/** Lets a story quote the command that caused an event. */
import type { SimEvent } from '../simulator/kernel/types.ts';

/** The command line of a `shell.command` event; undefined for other events. */
export function typedLine(event: SimEvent): string | undefined {
  return event.type === 'shell.command' && 'line' in event.data ? event.data.line : undefined;
}

/** The line of a command that has ended with exit code 0. */
export function succeededLine({ type, data }: SimEvent): string | undefined {
  const hasSucceeded = type === 'shell.command-ended' && 'exitCode' in data && data.exitCode === 0;
  return hasSucceeded && 'line' in data ? data.line : undefined;
}
