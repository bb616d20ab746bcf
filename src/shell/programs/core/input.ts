/** Reads a program's input files, or standard input if it is given none. */

import { readFile } from '../../files.ts';
import { COST, chargeWork } from '../../limits.ts';
import { charactersOf } from '../../plain-text.ts';
import { strerror } from '../../strerror.ts';
import type { Process, Resume, Wait } from '../../types.ts';

export interface InputText {
  /** The file name from the command line; `-` for standard input. */
  readonly name: string;
  readonly text: string;
}

/** A failed read. `isDirectory` affects the message, because a directory fails on reading rather than on opening. */
export interface ReadFailure {
  readonly name: string;
  readonly reason: string;
  readonly isDirectory: boolean;
}

/**
 * Reads all of standard input and lets the program be resumed while it waits. Only for programs that have so far done
 * nothing but parse their arguments.
 */
export function* readStdinResumably(process: Process): Generator<Wait, string, Resume> {
  process.ensureState('begun', () => ({ kind: 'begun' }));
  const text = yield* process.readAll();
  process.discardState();
  return text;
}

/**
 * Reads one file, or standard input for `-`. Set `isFirst` if the program has so far only parsed its arguments, so
 * that it can be resumed while it waits for input.
 */
export function* readInput(
  process: Process,
  name: string,
  isFirst = false,
): Generator<Wait, InputText | ReadFailure, Resume> {
  if (name === '-') return { name, text: yield* isFirst ? readStdinResumably(process) : process.readAll() };
  const text = readFile(process, name);
  if (text.ok) return { name, text: text.value };
  return { name, reason: strerror(text.errno), isDirectory: text.errno === 'EISDIR' };
}

/**
 * Reads all inputs in order and calls `onError` for each unreadable one. Only for programs that have so far done
 * nothing but parse their arguments.
 */
export function* readInputs(
  process: Process,
  names: readonly string[],
  onError: (failure: ReadFailure) => void,
): Generator<Wait, InputText[], Resume> {
  const inputs: InputText[] = [];
  for (const [index, name] of (names.length === 0 ? ['-'] : names).entries()) {
    const input = yield* readInput(process, name, index === 0);
    if ('text' in input) inputs.push(input);
    else onError(input);
  }
  return inputs;
}

/** Splits a text into lines without their line feeds. An unterminated last line is included. */
export function linesOf(text: string): string[] {
  if (text === '') return [];
  const lines = charactersOf(text).split('\n');
  chargeWork(lines.length * COST.word);
  if (lines.at(-1) === '') lines.pop();
  return lines;
}
