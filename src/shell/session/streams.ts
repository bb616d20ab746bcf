/** A command's standard streams: pipes, files and callbacks. */

import { appendContent, byteLength, isBulk, joinContent, sliceContent } from '#simulator/os/files/content.ts';
import { hasLineFeed, splitFirstLine, splitLines } from '#simulator/os/files/content-text.ts';
import type { Errno } from '#simulator/os/types.ts';
import { cloneFile, type PathContext, statFile, writeFile, writeFileAt } from '../files.ts';
import { COST, chargeWork, limitedText } from '../limits.ts';
import { charactersOf } from '../plain-text.ts';

/** Writers wait while a pipe holds more than this (`pipe(7)`). */
const PIPE_CAPACITY = 65_536;
/**
 * A pipe's capacity for bulk content (large data held as a placeholder). Its bytes are not stored, so a larger limit
 * saves context switches at no cost.
 */
const BULK_CAPACITY = 2 ** 26;
/** The number of lines of bulk content to expand at a time. */
const LINES_AHEAD = 500;
/** The approximate size of the write buffer for files. */
const FILE_BUFFER = 65_536;

/** Thrown into a program that writes to a pipe without a reader, like SIGPIPE. */
export class BrokenPipe extends Error {}

export interface Output {
  readonly isTty: boolean;
  write(text: string): void;
  /** Writes any buffered text and returns the first error that occurred. */
  flush(): Errno | undefined;
  /** Whether a writer must wait before continuing. */
  readonly isFull: boolean;
  /** The stream of the session's terminal that this output writes to; undefined if it is redirected. */
  readonly terminal?: 'stdout' | 'stderr';
}

/** Standard input: the keyboard or a pipe. */
export type Input = 'terminal' | Pipe;

/** The state of a pipe, as plain data, so that it can be saved in a frame. */
export interface PipeState {
  text: string;
  isWriterGone: boolean;
  isReaderGone: boolean;
}

/** Creates an empty pipe or, with `text`, a filled one whose writer is closed. */
export function pipeState(text?: string): PipeState {
  return { text: text ?? '', isWriterGone: text !== undefined, isReaderGone: false };
}

export class Pipe implements Output {
  readonly isTty = false;
  readonly #state: PipeState;

  constructor(state: PipeState) {
    this.#state = state;
  }

  /** Creates a pipe that yields this text and then ends. */
  static of(text: string): Pipe {
    return new Pipe(pipeState(text));
  }

  get isFull(): boolean {
    const { text, isReaderGone } = this.#state;
    if (isReaderGone) return false;
    return text.length > PIPE_CAPACITY || (isBulk(text) && byteLength(text) > BULK_CAPACITY);
  }

  get isEnded(): boolean {
    return this.#state.isWriterGone;
  }

  /** Whether a read would return at once, with text or end of input. */
  get isReadable(): boolean {
    return this.#state.isWriterGone || this.#state.text !== '';
  }

  /** Whether a whole line is available, or the input has ended. */
  get hasLine(): boolean {
    return this.#state.isWriterGone || hasLineFeed(this.#state.text);
  }

  /** Whether the next line is complete and contains no bulk content. */
  get hasPlainLine(): boolean {
    const index = this.#state.text.indexOf('\n');
    return index >= 0 && !isBulk(this.#state.text.slice(0, index));
  }

  write(text: string): void {
    if (this.#state.isReaderGone) throw new BrokenPipe();
    chargeWork(COST.step + text.length * COST.pipedCharacter);
    this.#state.text = limitedText(appendContent(this.#state.text, text));
  }

  flush(): undefined {
    return undefined;
  }

  closeWriter(): void {
    this.#state.isWriterGone = true;
  }

  closeReader(): void {
    this.#state.isReaderGone = true;
    this.#state.text = '';
  }

  /** Takes the next line, without its line feed; null at the end of the input. Call it only when `hasLine` is true. */
  takeLine(): string | null {
    if (this.#state.text === '') return null;
    chargeWork(COST.line);
    if (!this.hasPlainLine && isBulk(this.#state.text)) this.#writeOut();
    const { line, rest } = splitFirstLine(this.#state.text);
    this.#state.text = rest;
    return line;
  }

  /** Expands the bulk content of the next lines into real characters. */
  #writeOut(): void {
    const { first, rest } = splitLines(this.#state.text, LINES_AHEAD);
    chargeWork(LINES_AHEAD * COST.word);
    this.#state.text = joinContent(charactersOf(first), rest);
  }

  /** Takes the available text, up to `maxBytes`. */
  takeSome(maxBytes: number): string {
    const text = this.takeAll();
    if (text.length <= maxBytes && byteLength(text) <= maxBytes) return text;
    this.#state.text = sliceContent(text, maxBytes);
    return sliceContent(text, 0, maxBytes);
  }

  /** Takes all available text. */
  takeAll(): string {
    const { text } = this.#state;
    this.#state.text = '';
    return text;
  }
}

/** A file that is open for writing: plain data, so that it can be kept in a frame. */
export interface FileState extends Pick<PathContext, 'host' | 'container'> {
  readonly cwd: string;
  readonly path: string;
  /** The buffered text. */
  held: string;
  /** The bytes written so far. Used as the offset for a device, which cannot be appended to. */
  handedOver: number;
  errno: Errno | null;
  /** Whether the file was opened with `>>`. */
  readonly isAppended: boolean;
}

/** The state of a newly opened file. */
export function fileState(
  { host, container = null, cwd }: PathContext,
  path: string,
  isAppended = false,
): FileState {
  return { host, container, cwd, path, held: '', handedOver: 0, errno: null, isAppended };
}

/** Buffered output to a file that a `>` or `>>` redirection has already opened. */
export class FileOutput implements Output {
  readonly isTty = false;
  readonly isFull = false;
  readonly #place: PathContext;
  readonly #state: FileState;

  constructor(ctx: PathContext['ctx'], state: FileState) {
    const { host, container, cwd } = state;
    this.#place = { ctx, host, container, cwd };
    this.#state = state;
  }

  write(text: string): void {
    this.#state.held = appendContent(this.#state.held, text);
    if (this.#state.held.length > FILE_BUFFER) this.#handOver();
  }

  /** Clones the blocks of the file at the absolute path `from` into this one, which must still be empty. */
  share(from: string): boolean {
    const { held, path, isAppended } = this.#state;
    const found = statFile(this.#place, path);
    const isFresh = held === '' && !isAppended && found.ok && found.value.sizeBytes === 0;
    return isFresh && cloneFile(this.#place, from, path)?.ok === true;
  }

  flush(): Errno | undefined {
    this.#handOver();
    const { errno } = this.#state;
    this.#state.errno = null;
    return errno ?? undefined;
  }

  #handOver(): void {
    const { held, path, handedOver } = this.#state;
    if (held === '') return;
    this.#state.held = '';
    this.#state.handedOver += byteLength(held);
    if (!path.startsWith('/dev/')) {
      const written = writeFile(this.#place, path, held, true);
      if (!written.ok) this.#state.errno ??= written.errno;
      return;
    }
    const written = writeFileAt(this.#place, path, handedOver, held);
    if (!written.ok) this.#state.errno ??= written.errno;
    else if (written.value < byteLength(held)) this.#state.errno ??= 'ENOSPC';
  }
}

/** Passes output to a callback, for example to capture the output of `$(…)`. */
export class CallbackOutput implements Output {
  readonly isTty: boolean;
  readonly isFull = false;
  readonly #take: (text: string) => void;

  constructor(take: (text: string) => void, isTty = false) {
    this.#take = take;
    this.isTty = isTty;
  }

  write(text: string): void {
    if (text !== '') this.#take(text);
  }

  flush(): undefined {
    return undefined;
  }
}

export interface Streams {
  readonly stdin: Input;
  readonly stdout: Output;
  readonly stderr: Output;
}
