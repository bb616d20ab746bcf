/** `dd`: copies blocks between files and devices. */

import { blockDevice } from '#simulator/os/disks/block-devices.ts';
import { ddSummary } from '#simulator/os/disks/dd-text.ts';
import { byteLength, sliceContent } from '#simulator/os/files/content.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { volumeAt } from '#simulator/zfs/dataset/volume-device.ts';
import { type ByteSource, rejectVdevCopy } from '../../block-devices/read.ts';
import type { ByteTarget } from '../../block-devices/write.ts';
import { isEndless } from '../../devices.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { strerror } from '../../strerror.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { GnuError, quoted } from '../core/gnu.ts';
import { type DdRequest, readOperands } from './dd-operands.ts';
import { openSource } from './dd-source.ts';
import { openTarget } from './dd-target.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** Progress of the copy. `seed` determines the bytes read from /dev/urandom. */
    dd: { seed: number; startMs: number; done: number; bytes: number; partIn: number; isOpened: boolean };
  }
}

/** Simulated copy speed, that of a kernel pipe. */
const BYTES_PER_SECOND = 400_000_000;
/** A long copy is batched into about this many steps, rather than one per block. */
const STEPS = 1024;

const MAX_SEED = 0x7fffffff;

function fail(text: string, errno: Parameters<typeof strerror>[0]): never {
  throw new GnuError(`${text}: ${strerror(errno)}`);
}

/** Blocks to copy in the next step. */
function stride({ count }: DdRequest, done: number): number {
  const least = count === undefined ? 1 + Math.floor(done / STEPS) : Math.max(1, Math.floor(count / STEPS));
  return count === undefined ? least : Math.min(least, count - done);
}

function source(process: Process, request: DdRequest, seed: number): ByteSource {
  const opened = openSource(process, request.from ?? '/dev/null', seed);
  if (!opened.ok) fail(`failed to open ${quoted(request.from ?? '')}`, opened.errno);
  return opened.value;
}

function target(process: Process, request: DdRequest, isOpened: boolean): ByteTarget {
  if (request.to === undefined) {
    return (_at, part) => {
      process.out(part);
      return { bytes: byteLength(part) };
    };
  }
  const truncates = !isOpened && !request.conversions.includes('notrunc');
  const opened = openTarget(process, request.to, request.seek * request.writeBytes, truncates);
  if (!opened.ok) fail(`failed to open ${quoted(request.to)}`, opened.errno);
  return opened.value;
}

/** A disk stores no bytes: it can be wiped, but it cannot take over what an image or another device holds. */
function rejectCopyToDisk(process: Process, { from, to = '' }: DdRequest): void {
  const { ctx, host, cwd } = process;
  const path = normalise(to, cwd);
  if (from === undefined || isEndless(from) || !path.startsWith('/dev/')) return;
  if (blockDevice(ctx.world, host, path) && !volumeAt(ctx.world, host, path))
    throw new NotSimulated(`if=${from} of=${to}`);
}

function* copy(process: Process, request: DdRequest): ProgramRun {
  const memory = process.ensureState('dd', () => ({
    kind: 'dd',
    seed: process.ctx.randomInt('shell.urandom', 1, MAX_SEED),
    startMs: process.ctx.nowMs,
    done: 0,
    bytes: 0,
    partIn: 0,
    isOpened: false,
  }));
  const input = request.from === undefined ? yield* process.readAll() : undefined;
  const read: ByteSource = input === undefined ? source(process, request, memory.seed) : sliceOf(input);
  rejectCopyToDisk(process, request);
  if (request.from && request.to && request.to !== '/dev/null') rejectVdevCopy(process, request.from);
  const write = target(process, request, memory.isOpened);
  memory.isOpened = true;
  const report = (blocksIn: number) => {
    const seconds = Math.max(1, process.ctx.nowMs - memory.startMs) / 1000;
    const blocksOut = Math.floor(memory.bytes / request.writeBytes);
    const partOut = memory.partIn;
    const records = { blocksIn, partIn: memory.partIn, blocksOut, partOut };
    process.err(ddSummary({ ...records, bytes: memory.bytes, seconds }, request.status));
  };
  while (request.count === undefined || memory.done < request.count) {
    const blocks = stride(request, memory.done);
    const from = (request.skip + memory.done) * request.readBytes;
    const part = read(from, from + blocks * request.readBytes);
    if (!part.ok) {
      process.err(`dd: error reading ${quoted(request.from ?? '')}: ${strerror(part.errno)}\n`);
      report(memory.done);
      return 1;
    }
    const length = byteLength(part.value);
    if (length === 0) break;
    const at = request.seek * request.writeBytes + memory.bytes;
    const written = write(at, part.value);
    if (written.errno !== undefined) {
      memory.bytes += written.bytes;
      memory.done += Math.floor(written.bytes / request.readBytes);
      process.err(
        `dd: error writing ${quoted(request.to ?? 'standard output')}: ${strerror(written.errno)}\n`,
      );
      report(memory.done + 1);
      return 1;
    }
    memory.bytes += length;
    memory.done += Math.floor(length / request.readBytes);
    if (length % request.readBytes > 0) memory.partIn = 1;
    const endMs = memory.startMs + Math.round((memory.bytes * 1000) / BYTES_PER_SECOND);
    if (endMs > process.ctx.nowMs) yield { for: 'time', ms: endMs - process.ctx.nowMs };
    if (memory.partIn > 0) break;
  }
  report(memory.done);
  return 0;
}

function sliceOf(text: string): ByteSource {
  return (from, to) => ({ ok: true, value: sliceContent(text, from, to) });
}

export const dd: Program = {
  name: 'dd',
  summary: { de: 'Daten blockweise kopieren', en: 'copy data block by block' },
  *run(process) {
    try {
      return yield* copy(process, readOperands(process.args));
    } catch (error) {
      if (!(error instanceof GnuError)) throw error;
      process.err(`dd: ${error.message}\n`);
      return error.exitCode;
    }
  },
};
