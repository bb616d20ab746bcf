/** What became of a line that a button typed. */
import type { ShellWorld } from '../../../shell/types.ts';
import { isOf } from '../../../simulator/story/readings.ts';

/** A line typed into the terminal of a host, and what had happened and been shown before. */
export interface Typed {
  readonly host: string;
  readonly line: string;
  readonly eventsBefore: number;
  readonly outputBefore: number;
}

export interface Answer {
  readonly isOk: boolean;
  /** What the command said as an error. */
  readonly error: string;
}

/** Undefined while the command runs, and when the past in which it was typed is gone. */
export function answerTo({ events, output }: ShellWorld, typed: Typed): Answer | undefined {
  const { host, line, eventsBefore, outputBefore } = typed;
  const end = events
    .slice(eventsBefore)
    .find(
      (event) =>
        isOf(event, 'shell.command-ended') && event.data.session === host && event.data.line === line,
    );
  if (!isOf(end, 'shell.command-ended')) return undefined;
  const error = output
    .slice(outputBefore)
    .filter(({ session, stream }) => session === host && stream === 'stderr')
    .map(({ text }) => text)
    .join('');
  return { isOk: end.data.exitCode === 0, error: error.trim() };
}
