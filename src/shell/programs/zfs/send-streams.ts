/** The three modes of `zfs send`: a single stream, a package of streams, and resuming an interrupted stream. */
import { zfsLockName } from '#simulator/zfs/dataset/in-transfer.ts';
import { importedPools } from '#simulator/zfs/pool-state.ts';
import { encodeRecords } from '#simulator/zfs/stream/encode.ts';
import { type PackageRequest, planPackage } from '#simulator/zfs/stream/package.ts';
import { readToken } from '#simulator/zfs/stream/read-token.ts';
import type { PackageRecord } from '#simulator/zfs/stream/records.ts';
import { resolveResumeToken } from '#simulator/zfs/stream/resume.ts';
import {
  estimateStreamBytes,
  type SendJob,
  type SendSource,
  sendSnapshot,
} from '#simulator/zfs/stream/send.ts';
import type { SendRefusal } from '#simulator/zfs/stream/send-refusal.ts';
import { resumeRefusalText, tokenLines, tokenProblemText } from '#simulator/zfs/texts/resume.ts';
import { packageWarningLines, sendRefusalLines, streamLine, totalLine } from '#simulator/zfs/texts/send.ts';
import { syncPool } from '#simulator/zfs/txg.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { DatasetHandle } from '#simulator/zfs/views/dataset-handle.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import {
  DATASETS,
  FILESYSTEM_OR_VOLUME,
  findDatasetOrReport,
  lookUpDataset,
  openDatasetOrExit,
} from './open-dataset.ts';
import type { Outgoing, StreamPart } from './transfer.ts';

/** A stream to send, with the name of its incremental source for verbose output. */
interface StreamToSend {
  readonly job: SendJob;
  readonly source?: string;
}

function optionsOf(given: ParsedArgs): SendJob['options'] {
  return { isCompressed: given.has('c'), isRaw: given.has('w'), hasLargeBlocks: given.has('L') };
}

/** Prints verbose output: to standard output in a dry run, otherwise to standard error. */
function printVerbose(call: Invocation, given: ParsedArgs, text: string): void {
  if (given.has('n')) call.out(text);
  else call.process.err(text);
}

function failSend(call: Invocation, refusal: SendRefusal): never {
  for (const line of sendRefusalLines(refusal)) call.err(line);
  return call.end(1);
}

/** With `-v`, prints the estimated size of each stream and the total. */
function printSizes(
  call: Invocation,
  given: ParsedArgs,
  pool: Pool,
  streams: readonly StreamToSend[],
  already = 0,
): void {
  if (!given.has('v')) return;
  const isParsable = given.has('P');
  let total = 0;
  for (const { job, source } of streams) {
    const bytes = estimateStreamBytes(pool, job) - already;
    total += bytes;
    printVerbose(call, given, streamLine(job.name, source, bytes, isParsable));
  }
  printVerbose(call, given, totalLine(total, isParsable));
}

/** The output of a dry run. */
const NOTHING: Outgoing = { parts: [], locks: [], isTagged: false, errors: [], exitCode: 0 };

/** Generates the streams, as a package if there is a `head`. They end at the first one that is refused. */
function outgoingOf(
  call: Invocation,
  given: ParsedArgs,
  pool: Pool,
  streams: readonly StreamToSend[],
  head?: PackageRecord,
): Outgoing {
  if (given.has('n')) return NOTHING;
  const isTagged = given.has('R') || given.has('I');
  const sources = isTagged ? streams.flatMap(({ job }) => sourceSnapshot(pool, job)) : [];
  const locks = [...sources, ...streams.map(({ job }) => job.name)].map((name) => zfsLockName(pool, name));
  const parts: StreamPart[] = head ? [{ content: encodeRecords([head]) }] : [];
  const showsProgress = given.has('v') && !given.has('P');
  for (const { job } of streams) {
    const { stream, refusal } = sendSnapshot(call.ctx, call.host, pool, job);
    parts.push({ content: stream, ...(showsProgress ? { snapshot: job.name } : {}) });
    if (refusal) return { parts, locks, isTagged, errors: sendRefusalLines(refusal), exitCode: 1 };
  }
  if (head) parts.push({ content: encodeRecords([{ kind: 'package-end' }]) });
  return { ...NOTHING, parts, locks, isTagged };
}

/** The full name of the snapshot at which an incremental stream begins, if it belongs to the same dataset. */
function sourceSnapshot(pool: Pool, { name, source }: SendJob): readonly string[] {
  const [dataset = ''] = name.split('@');
  const found = pool.content.datasets[dataset]?.snapshots.find(({ guid }) => guid === source?.guid);
  return found ? [`${dataset}@${found.name}`] : [];
}

/** The full name of the `-i` source, whose dataset part may be omitted on the command line. */
function sourceName(call: Invocation, given: ParsedArgs, name: string): string | undefined {
  const typed = given.value('i');
  if (typed === undefined) return undefined;
  const isTyped = /[@#]/.test(typed);
  if (!isTyped) {
    call.err(
      "Warning: incremental source didn't specify type, assuming snapshot. Use '@' or '#' prefix to avoid ambiguity.",
    );
  }
  const source = isTyped ? typed : `@${typed}`;
  return /^[@#]/.test(source) ? `${name.split('@', 1)[0]}${source}` : source;
}

/** Whether `earlier` precedes `later`, in the same dataset or along its chain of clone origins. */
function isBefore(call: Invocation, earlier: DatasetHandle, later: DatasetHandle): boolean {
  const [earlierDataset, laterDataset] = [earlier, later].map(({ name }) => name.split('@', 1)[0]);
  if (earlierDataset === laterDataset) {
    if (later.type !== 'snapshot' || earlier.type !== 'snapshot') return true;
    const all = later.dataset.snapshots;
    return all.indexOf(earlier.snapshot) < all.indexOf(later.snapshot);
  }
  const { origin } = later.dataset;
  if (origin === undefined) return false;
  const parent = lookUpDataset(call, origin);
  return origin === earlier.name || (parent !== undefined && isBefore(call, earlier, parent));
}

function sourceFor(call: Invocation, name: string, to: DatasetHandle): SendSource {
  if (name.includes('@')) {
    const from = findDatasetOrReport(call, name, DATASETS) ?? call.end(1);
    if (!isBefore(call, from, to) || from.type !== 'snapshot') {
      return failSend(call, { rule: 'send.not-earlier', name: to.name });
    }
    const isOrigin = name.split('@', 1)[0] !== to.name.split('@', 1)[0];
    return { ...from.snapshot, isOrigin };
  }
  const mark = lookUpDataset(call, name);
  if (mark?.type !== 'bookmark') {
    return failSend(call, { rule: 'send.source-missing', name: to.name, source: name });
  }
  const { guid, createTxg } = mark.bookmark;
  const isTooLate = to.type === 'snapshot' && to.snapshot.createTxg < createTxg;
  if (isTooLate) return failSend(call, { rule: 'send.not-earlier', name: to.name });
  return { guid, createTxg, isOrigin: false };
}

/** Whether properties or holds are sent, which requires a package header. */
function needsHead(given: ParsedArgs): boolean {
  return given.has('p') || given.has('h') || given.has('b');
}

function packageRequest(given: ParsedArgs, dataset: string, toSnapshot: string): PackageRequest {
  const typed = given.value('I') ?? given.value('i');
  const fromSnapshot = typed?.slice(typed.indexOf('@') + 1);
  const isReplicated = given.has('R');
  return {
    dataset,
    toSnapshot,
    ...(fromSnapshot === undefined ? {} : { fromSnapshot }),
    isReplicated,
    hasAll: given.has('I') || (isReplicated && fromSnapshot === undefined),
    hasProperties: given.has('p') || given.has('b'),
    hasHolds: given.has('h'),
    skipsMissing: given.has('s'),
    isRaw: given.has('w'),
    excluded: given.values('X').flatMap((names) => names.split(',')),
  };
}

/** Sends one snapshot, or the current state of a file system or volume. */
export function sendSingle(call: Invocation, given: ParsedArgs, name: string): Outgoing {
  const to = openDatasetOrExit(call, name, DATASETS);
  if (to.pool.onDisk) syncPool(call.ctx, to.pool);
  const from = sourceName(call, given, name);
  const source = from === undefined ? undefined : sourceFor(call, from, to);
  const options = optionsOf(given);
  const job = { name, options, ...(source ? { source } : {}) };
  const outgoing = { job, ...(from === undefined ? {} : { source: from }) };
  const [dataset = '', snapshot = ''] = name.split('@');
  const hasHead = needsHead(given) && to.type === 'snapshot';
  const head = hasHead ? planPackage(to.pool, packageRequest(given, dataset, snapshot)) : undefined;
  if (head?.ok === false) failSend(call, head.refusal);
  printSizes(call, given, to.pool, [outgoing]);
  return outgoingOf(call, given, to.pool, [outgoing], head?.plan.head);
}

/** Checks that the incremental source is a snapshot of the dataset being sent. */
function checkPackageSource(call: Invocation, given: ParsedArgs, dataset: string): void {
  const typed = given.value('I') ?? given.value('i');
  if (typed === undefined) return;
  if (typed.includes('#')) call.fail('Error: multiple snapshots cannot be sent from a bookmark.');
  const at = typed.indexOf('@');
  if (at > 0 && typed.slice(0, at) !== dataset) call.usage('incremental source must be in same filesystem');
  const short = typed.slice(at + 1);
  if (/[@/]/.test(short)) call.usage('invalid incremental source');
  openDatasetOrExit(call, `${dataset}@${short}`, ['snapshot']);
}

/** Sends a package of streams (`-R` or `-I`). */
export function sendPackage(call: Invocation, given: ParsedArgs, name: string): Outgoing {
  const at = name.indexOf('@');
  if (at < 0) call.fail('Error: Unsupported flag with filesystem or bookmark.');
  const [dataset, snapshot] = [name.slice(0, at), name.slice(at + 1)];
  const { pool } = openDatasetOrExit(call, dataset, FILESYSTEM_OR_VOLUME);
  checkPackageSource(call, given, dataset);
  openDatasetOrExit(call, name, ['snapshot']);
  const planned = planPackage(pool, packageRequest(given, dataset, snapshot));
  if (!planned.ok) return failSend(call, planned.refusal);
  const { head, streams, warnings } = planned.plan;
  const outgoing = streams.map(({ name: to, source, sourceName: from }): StreamToSend => {
    const job = { name: to, options: optionsOf(given), ...(source ? { source } : {}) };
    return { job, ...(from === undefined ? {} : { source: from }) };
  });
  for (const line of warnings.flatMap(packageWarningLines)) call.err(line);
  printSizes(call, given, pool, outgoing);
  return {
    ...outgoingOf(call, given, pool, outgoing, head),
    ...(warnings.length > 0 ? { exitCode: 1 } : {}),
  };
}

/** Resumes an interrupted send from a token (`-t`). */
export function resumeSend(call: Invocation, given: ParsedArgs, text: string): Outgoing {
  const read = readToken(text);
  if (!read.ok) return call.fail(`cannot resume send: ${tokenProblemText(read.problem)}`);
  if (given.has('v')) for (const line of tokenLines(read.token)) printVerbose(call, given, `${line}\n`);
  const found = resolveResumeToken(importedPools(call.ctx.world, call.host), read.token);
  if (!found.ok) return call.fail(`cannot resume send: ${resumeRefusalText(found.refusal)}`);
  const { pool, job, source } = found.resumed;
  const outgoing = { job, ...(source === undefined ? {} : { source }) };
  printSizes(call, given, pool, [outgoing], read.token.bytes);
  return outgoingOf(call, given, pool, [outgoing]);
}
