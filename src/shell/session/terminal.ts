/** Buffers terminal output and writes it to the World in as few chunks as possible. */
import { joinContent } from '#simulator/os/files/content.ts';
import { printableText } from '#simulator/os/files/content-text.ts';
import type { OutputChunk, ShellWorld } from '../types.ts';

type Stream = OutputChunk['stream'];

export class Terminal {
  #session = '';
  #stream: Stream = 'stdout';
  #text: string[] = [];

  /** Appends text to a session's output. */
  show(world: ShellWorld, session: string, stream: Stream, text: string): void {
    if (text === '') return;
    if (session !== this.#session || stream !== this.#stream) this.flush(world);
    this.#session = session;
    this.#stream = stream;
    this.#text.push(text);
  }

  /** Writes the buffered text to the World. Called before the shell subsystem returns control. */
  flush(world: ShellWorld): void {
    if (this.#text.length === 0) return;
    world.output.push({
      seq: world.shell.nextChunkSeq++,
      atMs: world.kernel.nowMs,
      session: this.#session,
      stream: this.#stream,
      text: printableText(joinContent(...this.#text)),
    });
    this.#text = [];
  }
}
