/** `zfs receive`. */

import { appendContent, byteLength, sliceContent } from '#simulator/os/files/content.ts';
import { releaseLocks } from '#simulator/os/locks.ts';
import { nextTick, type StreamTransfer, sentBytes } from '#simulator/storage/transfer.ts';
import { zfsLockName } from '#simulator/zfs/dataset/in-transfer.ts';
import { isValidFor } from '#simulator/zfs/dataset/property-scope.ts';
import { type ReceiveRequest, receiveStream } from '#simulator/zfs/stream/receive.ts';
import { abortReceive } from '#simulator/zfs/stream/resume.ts';
import { receivedText, receiveRefusalLines } from '#simulator/zfs/texts/receive.ts';
import { limitedText } from '../../limits.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import type { ProgramRun, Resume, Wait } from '../../types.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { logHistory } from '../openzfs/history.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import { FILESYSTEM_OR_VOLUME, findDatasetOrReport } from './open-dataset.ts';
import { type Assignments, addAssignment, addExclusion } from './property-arguments.ts';
import { storedValues } from './stored-values.ts';
import { beginTransfer, isKilled, isLong, TERMINATED, type TransferProcess, transferOf } from './transfer.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** A receive in progress, with what it has read. It has an `owner` once the stream has proved long. */
    'zfs.receive': {
      stream: string;
      readonly startedAtMs: number;
      isEnded: boolean;
      owner?: TransferProcess;
    };
  }
}

function abort(call: Invocation, name: string): number {
  const named = findDatasetOrReport(call, name, FILESYSTEM_OR_VOLUME);
  if (named === undefined) call.usage();
  if (named.dataset.resume === undefined) {
    call.fail(`'${name}' does not have any resumable receive state to abort`);
  }
  abortReceive(call.ctx, call.host, named.pool, name);
  logHistory(call, named.pool);
  return 0;
}

type Properties = Map<string, string | undefined>;

/** Converts the `-o` properties to stored form, including those that apply only to volumes. */
function valuesOf(call: Invocation, props: Properties): Record<string, string> {
  let values: Record<string, string> = {};
  for (const [name, value] of props) {
    if (value === undefined || name === 'origin') continue;
    const type = isValidFor(name, 'filesystem') ? 'filesystem' : 'volume';
    const stored = storedValues(call, new Map([[name, value]]), { type, isCreating: true }, 'cannot receive');
    values = { ...values, ...stored };
  }
  return values;
}

function requestOf(call: Invocation, given: ParsedArgs, target: string, props: Properties): ReceiveRequest {
  return {
    target,
    ...(given.has('d') ? { below: 'd' } : given.has('e') ? { below: 'e' } : {}),
    isForced: given.has('F'),
    isResumable: given.has('s'),
    isDryRun: given.has('n'),
    isLeftUnmounted: given.has('u'),
    values: valuesOf(call, props),
    excluded: [...props].flatMap(([name, value]) => (value === undefined ? [name] : [])),
  };
}

/**
 * Reads the stream. A long one is checked by its beginning, so that a refusal comes at once, and its destination is
 * busy until it has arrived. Returns undefined if the process was killed meanwhile.
 */
function* awaitStream(
  call: Invocation,
  request: ReceiveRequest,
): Generator<Wait, string | undefined, Resume> {
  const { ctx, host, process } = call;
  const state = process.ensureState('zfs.receive', () => ({
    kind: 'zfs.receive',
    stream: '',
    startedAtMs: ctx.nowMs,
    isEnded: false,
  }));
  let isCutOff = true;
  try {
    while (!state.isEnded || (state.owner && nextTick(arrivalOf(state), ctx.nowMs).ms > 0)) {
      if (state.isEnded) yield { for: 'time', ms: nextTick(arrivalOf(state), ctx.nowMs).ms };
      else {
        const more = yield* process.readSome();
        state.isEnded = more === null;
        state.stream = limitedText(appendContent(state.stream, more ?? ''));
      }
      if (state.owner && isKilled(call, state.owner)) return undefined;
      if (state.owner || !isLong(call, byteLength(state.stream))) continue;
      const { received, refusal, pool } = receiveStream(ctx, host, state.stream, {
        ...request,
        isDryRun: true,
      });
      const first = received[0]?.destination.split('@', 1)[0];
      if (refusal && first === undefined && request.below !== 'd') break;
      state.owner = beginTransfer(call, pool ? [zfsLockName(pool, first ?? request.target)] : []);
    }
    isCutOff = false;
    return state.stream;
  } finally {
    if (state.owner) releaseLocks(ctx.world, host, state.owner.pid);
    // With `-s`, what has arrived before an interruption is kept for resuming.
    if (state.owner && isCutOff && request.isResumable && ctx.world.os[host]?.boot === 'up')
      receiveStream(
        ctx,
        host,
        sliceContent(state.stream, 0, sentBytes(arrivalOf(state), ctx.nowMs)),
        request,
      );
    process.discardState();
  }
}

function arrivalOf({ stream, startedAtMs }: ProgramStateOf<'zfs.receive'>): StreamTransfer {
  return transferOf(byteLength(stream), startedAtMs);
}

function* takeStream(call: Invocation, given: ParsedArgs, target: string, props: Properties): ProgramRun {
  if (!call.process.hasPipedInput) {
    call.fail('Error: Backup stream can not be read from a terminal.\nYou must redirect standard input.');
  }
  const request = requestOf(call, given, target, props);
  const stream = yield* awaitStream(call, request);
  if (stream === undefined) return TERMINATED;
  const { received, refusal, pool } = receiveStream(call.ctx, call.host, stream, request);
  if (given.has('v')) for (const one of received) call.out(receivedText(one, request.isDryRun));
  if (pool && received.length > 0 && !request.isDryRun) logHistory(call, pool);
  if (!refusal) return 0;
  for (const line of receiveRefusalLines(refusal)) call.err(line);
  return 1;
}

function* receive(call: Invocation): ProgramRun {
  const props: Properties = new Map();
  let naming: string | undefined;
  const chooseNaming = (letter: string) => () => {
    if (naming !== undefined && naming !== letter) {
      call.usage('invalid option combination: -d and -e are mutually exclusive');
    }
    naming = letter;
  };
  const given = call.options({
    o: (value) => {
      if (!addReceived(call, props, value)) call.usage();
    },
    x: (value) => {
      if (!addExclusion(call, props, value)) call.usage();
    },
    d: chooseNaming('d'),
    e: chooseNaming('e'),
  });
  const [name, ...more] = given.operands;
  if (name === undefined) call.usage('missing snapshot argument');
  if (more.length > 0) call.usage('too many arguments');
  if (!given.has('A')) return yield* takeStream(call, given, name, props);
  if (['d', 'e', 'n', 's', 'u'].some((letter) => given.has(letter))) call.usage('invalid option');
  return abort(call, name);
}

/**
 * Adds a `-o property=value` to `props`, which also holds the `-x` exclusions. Prints an error and returns false if
 * it is malformed or a duplicate.
 */
function addReceived(call: Invocation, props: Properties, word: string): boolean {
  const assigned: Assignments = new Map();
  const name = word.split('=', 1)[0] ?? '';
  if (props.has(name)) assigned.set(name, '');
  if (!addAssignment(call, assigned, word)) return false;
  props.set(name, assigned.get(name));
  return true;
}

export const receiveCommand: Subcommand = {
  name: 'receive',
  aliases: ['recv'],
  synopsis: [
    'receive [-vMnsFhu] [-o <property>=<value>] ... [-x <property>] ...',
    '    <filesystem|volume|snapshot>',
    'receive [-vMnsFhu] [-o <property>=<value>] ... [-x <property>] ... ',
    '    [-d | -e] <filesystem>',
    'receive -A <filesystem|volume>',
  ],
  options: { short: 'o:x:dehMnuvFsAc', reportsMissingValue: true },
  operands: ['dataset'],
  run: receive,
};
