/**
 * What a running guest writes to its disk all the time, whoever keeps that disk: each second it notes the time and syncs
 * the note, so the last one says up to when its data is there; and its data goes round and round in one place.
 */
import type { KernelWorld } from '../kernel/types.ts';
import { randomContent } from './files/content.ts';

export interface SteadyWriter {
  readonly bytesPerSecond: number;
  /** Of the random bytes it writes. */
  readonly seed: number;
  /** Since when it writes, in virtual milliseconds. */
  readonly startedAtMs: number;
  /** Up to when everything is written, in virtual milliseconds. */
  readonly writtenUntilAtMs: number;
  /** Bytes since it began, without its notes. */
  readonly writtenBytes: number;
}

/** Who writes: `seed` differs for each guest, `systemBytes` is what its operating system takes when it is installed. */
export interface NewWriter extends Pick<SteadyWriter, 'bytesPerSecond' | 'seed'> {
  readonly systemBytes: number;
}

/** Where a container writes them, below its root. */
export const NOTES_FILE = 'root/heartbeat';
export const DATA_FILE = 'var/log/journal/system.journal';
/** On the disk of a VM the notes have so much room at the beginning; its data comes after them. */
export const NOTES_BYTES = 2 ** 20;
/** The room its data goes round in. */
export const DATA_BYTES = 64 * 2 ** 20;
/** Lines of notes it keeps. */
const NOTES_MAX = 600;
const SECOND_MS = 1000;
/** How often it notes the time. */
export const NOTE_EVERY_MS = SECOND_MS;

/** A writer that begins now. */
export function newWriter({ bytesPerSecond, seed }: NewWriter, nowMs: number): SteadyWriter {
  return { bytesPerSecond, seed, startedAtMs: nowMs, writtenUntilAtMs: nowMs, writtenBytes: 0 };
}

/** The notes in a text: one time in seconds since 1970 a line. */
export function notesIn(text: string): readonly string[] {
  return text.match(/^\d+$/gm) ?? [];
}

/** When a note was written, in virtual milliseconds. */
export function noteMs({ kernel }: KernelWorld, note: string): number {
  return Number(note) * SECOND_MS - kernel.startEpochMs;
}

function epochSeconds({ kernel }: KernelWorld, atMs: number): number {
  return Math.floor((kernel.startEpochMs + atMs) / SECOND_MS);
}

/** Whole seconds of the clock on the wall that nothing was written in yet. */
export function unwrittenSeconds(world: KernelWorld, { writtenUntilAtMs }: SteadyWriter): number {
  return epochSeconds(world, world.kernel.nowMs) - epochSeconds(world, writtenUntilAtMs);
}

/** The notes with those of the seconds that are missing since the guest began to write. */
export function notesUntilNow(
  world: KernelWorld,
  before: readonly string[],
  { startedAtMs }: SteadyWriter,
): string {
  const last = epochSeconds(world, world.kernel.nowMs);
  const next = Math.max(epochSeconds(world, startedAtMs), Number(before.at(-1) ?? 0)) + 1;
  const first = Math.max(next, last - NOTES_MAX + 1);
  const coming = Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => String(first + index));
  return [...before, ...coming].slice(-NOTES_MAX).join('\n').concat('\n');
}

/** Its next bytes of data, and where in their room they go. What it would write over again at once is left out. */
export function nextData(
  { seed, writtenBytes }: SteadyWriter,
  bytes: number,
): readonly { readonly at: number; readonly part: string }[] {
  const parts: { at: number; part: string }[] = [];
  let left = Math.min(bytes, DATA_BYTES);
  let position = writtenBytes + bytes - left;
  while (left > 0) {
    const at = position % DATA_BYTES;
    const length = Math.min(left, DATA_BYTES - at);
    parts.push({ at, part: randomContent(seed, position, length) });
    position += length;
    left -= length;
  }
  return parts;
}
