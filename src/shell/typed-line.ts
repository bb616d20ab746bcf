/** Extracts the command line from shell events, so that explanations can quote the command that caused something. */
import type { SimEvent } from '#simulator/kernel/types.ts';

/** The command line of a `shell.command` event; undefined for other events. */
export function typedLine(event: SimEvent): string | undefined {
  return event.type === 'shell.command' && 'line' in event.data ? event.data.line : undefined;
}

/** Returns the command line of a `shell.command-ended` event with exit code 0; undefined for other events. */
export function succeededLine({ type, data }: SimEvent): string | undefined {
  const hasSucceeded = type === 'shell.command-ended' && 'exitCode' in data && data.exitCode === 0;
  return hasSucceeded && 'line' in data ? data.line : undefined;
}
