/**
 * Parses pasted text with any mix of the supported command outputs. Formats are recognised by their content, so
 * prompts are optional.
 */

import { LIMITS } from '../limits.ts';
import { readBackupCron } from './backup-jobs.ts';
import { readCephJson } from './ceph-json.ts';
import { readCephHealth, readCephStatus } from './ceph-status.ts';
import {
  readCephConf,
  readOsdDump,
  readOsdStatus,
  readOsdTree,
  readPlainPoolTable,
  readPoolDetail,
  readPoolSetting,
  readPoolTable,
} from './ceph-tables.ts';
import { type Context, isAddress, type Reader } from './context.ts';
import { readCorosyncConf } from './corosync-conf.ts';
import { inferTotalVotes, resolveExpectedVotes } from './expected-votes.ts';
import { readGuestConfig } from './guest-config.ts';
import { readDatacenterConfig, readRuleTable } from './ha-config.ts';
import { readHaStatus } from './ha-status.ts';
import { readHosts, readInterfaces } from './interfaces.ts';
import { readApiResponse } from './json/pvesh.ts';
import type { Line } from './line.ts';
import { linesOf, splitRows } from './lines.ts';
import { readDeadPort, readLinkStatus, readQdeviceState } from './link-state.ts';
import { noteClock } from './local-time.ts';
import { mimicsSetting } from './messages.ts';
import { noteDate, readNodeStatus } from './node-status.ts';
import { pairNodes } from './pair-nodes.ts';
import { type Format, LimitError, type Paste, type Refusal } from './paste.ts';
import { resolveQdeviceState } from './qdevice-state.ts';
import { readQuorumStatus } from './quorum-status.ts';
import { readSectionConfig } from './section-config.ts';
import {
  checkSilence,
  closeSection,
  finishSections,
  handleMarker,
  isKnownMessage,
  openSection,
  reportLongLine,
  trackIgnoredLine,
  trackOutput,
} from './sections.ts';
import { readGuestList, readReplicationStatus } from './status-rows.ts';
import { readStorageStatus } from './storage-status.ts';
import { findStrays, unreadIssues, withoutStrays } from './stray-lines.ts';
import { type Row, unwrap } from './wrapping.ts';
import { readZfsSync } from './zfs-sync.ts';
import { readZpoolList, readZpoolStatus } from './zpool.ts';

export type ParseResult =
  { readonly ok: true; readonly paste: Paste } | { readonly ok: false; readonly refusal: Refusal };

const READERS: readonly Reader[] = [
  readInterfaces,
  readHosts,
  readCephJson,
  readApiResponse,
  readCephStatus,
  readCephHealth,
  readCephConf,
  readOsdTree,
  readOsdStatus,
  readPoolDetail,
  readPoolTable,
  readPlainPoolTable,
  readPoolSetting,
  readOsdDump,
  readLinkStatus,
  readQdeviceState,
  readDeadPort,
  readNodeStatus,
  readGuestConfig,
  readCorosyncConf,
  readZpoolStatus,
  readZpoolList,
  readZfsSync,
  readHaStatus,
  readReplicationStatus,
  readGuestList,
  readQuorumStatus,
  readSectionConfig,
  readStorageStatus,
  readBackupCron,
  readDatacenterConfig,
  readRuleTable,
];
const EXCERPT_LENGTH = 60;

const OVERRIDE = /\b(?:pvecm e(?:xpected)?|corosync-quorumtool -e) ?\d/;
const SSH = /(?:^|[ ;(])ssh /;

/** The target node of an `ssh` command. Undefined for a variable or an unknown address. */
function sshTarget({ paste }: Context, command: string): string | undefined {
  const target = /^(?:sudo )?ssh (?:-[oilpeFJ] [^\s-]\S* |-\S+ )*(?:\S+@)?(\w[\w.:-]*)(?: |$)/.exec(
    command,
  )?.[1];
  if (target === undefined || !isAddress(target)) return target?.split('.')[0];
  return paste.nodes.find(({ addresses }) => addresses?.includes(target))?.name;
}

function followCommand(
  context: Context,
  { command = '', host, heading }: Line,
  next: Line | undefined,
): void {
  context.command = command;
  context.guestFile = undefined;
  if (OVERRIDE.test(command)) context.paste.settings.hasUncheckedOverride = true;
  // `pvereport` has no prompts with a host name, so take it from the output of `hostname`.
  const reported = command === 'hostname' ? /^([\w-]+)[\w.-]*$/.exec(next?.text ?? '')?.[1] : undefined;
  const previous = heading === 'labelled' ? undefined : context.host;
  context.host = SSH.test(command) ? sshTarget(context, command) : (reported ?? host ?? previous);
}

/** Adds lines to the list of what was read. Neighbours of one format become one range. */
function record({ paste, lines }: Context, at: number, count: number, format: Format): void {
  const [previous, first, last, read] = [lines[at - 1], lines[at], lines[at + count - 1], paste.read.at(-1)];
  if (!first || !last) return;
  if (read?.format === format && read.to === previous?.number) read.to = last.number;
  else paste.read.push({ format, from: first.number, to: last.number });
}

/** Lists the lines that were neither read nor taken as a program's message. Neighbours become one range. */
function listIgnored({ paste, unread }: Context, lines: readonly Line[], strays: ReadonlySet<number>): void {
  const quoted = new Set(paste.flaws.flatMap(({ kind, line }) => (/message|failed/.test(kind) ? line : [])));
  let range: Paste['ignored'][number] | undefined;
  for (const { number, text, command } of lines) {
    if (quoted.has(number) || isKnownMessage(text) || !(unread.has(number) || strays.has(number))) {
      if (command === undefined) range = undefined;
    } else if (range) range.to = number;
    else {
      range = { from: number, to: number, text: text.slice(0, EXCERPT_LENGTH) };
      paste.ignored.push(range);
    }
  }
}

function ignore(context: Context, line: Line, kind: 'unknown' | 'skipped'): void {
  trackIgnoredLine(context, line);
  if (!context.section?.known.none?.test(line.text)) context.unread.set(line.number, kind);
}

/** Parses the prompt or output that starts at line index `at`. Returns the number of lines consumed. */
function readAt(context: Context, line: Line, at: number): number {
  if (line.command !== undefined) {
    handleMarker(context, line, at);
    closeSection(context, line);
    followCommand(context, line, context.lines[at + 1]);
    openSection(context, line);
    checkSilence(context, line, context.lines[at + 1]);
    return 1;
  }
  if (line.isAfterFence && context.section?.hasOutput) closeSection(context);
  for (const read of mimicsSetting(line.text) ? [] : READERS) {
    const result = read(context, line, at);
    if (!result) continue;
    const { format, count } = result;
    const lines = context.lines.slice(at, at + count);
    if (format) trackOutput(context, format);
    else for (const each of lines) ignore(context, each, 'skipped');
    for (const each of lines) if (format && each.whole) reportLongLine(context, format, each);
    if (format === 'ha-manager status') for (const { text } of lines) noteDate(context, text);
    noteClock(context, format, lines);
    if (format) record(context, at, count, format);
    return count;
  }
  ignore(context, line, 'unknown');
  return 1;
}

/** Whether the text shows anything that can be a risk by itself. */
function hasFacts(paste: Paste): boolean {
  const { nodes, pools, storages, guests, jobs, storageStates, hosts, lrms, linkViews, ceph } = paste;
  const { expectedVotes, totalVotes, quorate, qdevice } = paste.settings;
  const maps = [pools, storages, guests, jobs, storageStates, hosts, lrms, linkViews];
  const hasCeph = !!(ceph?.osds.size || ceph?.pools.size || ceph?.counts || ceph?.health);
  const state = expectedVotes ?? totalVotes ?? quorate ?? qdevice ?? paste.unsyncedDatasets;
  const hasConf = paste.read.some(({ format }) => format === 'corosync.conf');
  const hasMessage = paste.flaws.some(({ kind }) => kind === 'failed' || kind === 'message');
  return (
    hasConf ||
    hasMessage ||
    nodes.length > 0 ||
    maps.some((map) => map?.size) ||
    hasCeph ||
    state !== undefined
  );
}

/** Reads the lines. `strays` holds those that were taken out, in their order. Throws if a limit is passed. */
function readLines(lines: readonly Line[], strays: readonly Line[] = []): Context {
  const paste: Paste = {
    topics: [],
    flaws: [],
    unhealthy: new Map(),
    stoppedAt: new Map(),
    hosts: new Map(),
    settings: {},
    voteCounts: [],
    quorumOptions: new Map(),
    nodes: [],
    pools: new Map(),
    storages: new Map(),
    guests: new Map(),
    jobs: new Map(),
    groups: new Map(),
    rules: new Map(),
    lrms: new Map(),
    affinities: new Map(),
    guestsWithRules: new Set(),
    backupJobs: [],
    storageStates: new Map(),
    clocks: [],
    shownCommands: new Set(),
    prompts: new Map(),
    read: [],
    ignored: [],
    notes: [],
  };
  const context: Context = {
    lines,
    paste,
    seenAt: new Map(),
    unread: new Map(),
    shown: new Map(),
    knownCommands: new Map(),
    command: '',
  };
  let [at, passed] = [0, 0];
  for (let line = lines[0]; line; line = lines[at]) {
    at += readAt(context, line, at);
    const next = lines[at]?.number ?? Infinity;
    for (let stray = strays[passed]; stray && stray.number < next; stray = strays[++passed])
      trackIgnoredLine(context, stray);
  }
  return context;
}

/** Reads the lines, and once more without the stray ones if there are any. */
function readAroundStrays(lines: readonly Line[]): Context {
  let context = readLines(lines);
  const strays = findStrays(lines, context.unread, (some) => readLines(some).unread);
  if (strays.size > 0)
    context = readLines(
      withoutStrays(lines, strays),
      lines.filter(({ number }) => strays.has(number)),
    );
  const issues = unreadIssues(lines, strays, context);
  finishSections(context);
  context.paste.flaws = context.paste.flaws.concat(issues);
  listIgnored(context, lines, strays);
  return context;
}

const unclearLines = ({ paste }: Context) =>
  paste.flaws.flatMap(({ kind, line }) => (kind === 'unclear' ? line : []));

/** How much is left in doubt. A rejoined line counts with all its parts, so that joining alone gains nothing. */
function troubleOf({ lines, unread, paste }: Context, continuations: readonly number[] = []): number {
  const joined = new Set(continuations);
  let trouble = unread.size + paste.notes.length + paste.flaws.filter(({ kind }) => kind !== 'state').length;
  for (const { number } of lines)
    for (let next = number + 1; unread.has(number) && joined.has(next); next++) trouble++;
  return trouble;
}

/** The numbers of the lines that gave facts. */
const understoodLines = ({ lines, unread }: Context) =>
  new Set(
    lines.flatMap(({ number, command }) => (command === undefined && !unread.has(number) ? number : [])),
  );

/** Whether a single break is evidence of wrapping: it divides a setting, or other lines are read once it is undone. */
function isTellingBreak(plain: Context, joined: Context, [head, rest]: readonly Row[]): boolean {
  const lastWord = head?.text.split(' ').at(-1) ?? '';
  if (/[=,]/.test(lastWord) && !lastWord.endsWith(']') && /^\S+$/.test(rest?.text.trim() ?? '')) return true;
  const before = understoodLines(plain);
  return [...understoodLines(joined)].some((each) => !before.has(each));
}

/** Reads the text in the way that leaves least in doubt, and reports wrapping unless it was undone for certain. */
function readUnwrapped(text: string): Context {
  const rows = splitRows(text);
  const plain = readAroundStrays(linesOf(rows));
  const unclear = new Set(unclearLines(plain));
  if (unclear.size + plain.unread.size === 0) return plain;
  const prompts = plain.lines.flatMap(({ number, command }) =>
    command && unclear.has(number + 1) ? number : [],
  );
  const readings = [];
  for (const way of unwrap(rows)) {
    const context = way.rows === rows ? plain : readAroundStrays(linesOf(way.rows));
    // Breaks in the output of a command that is not read are no evidence of wrapping.
    const heads = new Set([...understoodLines(plain), ...understoodLines(context), ...prompts]);
    const [first, second] = way.continuations.filter((number) => heads.has(number - 1));
    if (first === undefined) continue;
    if (second === undefined && !isTellingBreak(plain, context, rows.slice(first - 2, first))) continue;
    const trouble = troubleOf(context, context === plain ? [] : way.continuations);
    const isUnderstood = unclearLines(context).length === 0 && trouble < troubleOf(plain);
    if (way.evidence === 'proven' && isUnderstood) return context;
    readings.push({ ...way, context, trouble, isUnderstood });
  }
  const [best, other] = readings.sort((one, next) => one.trouble - next.trouble);
  if (!best) return plain;
  if (best.evidence === 'cut' && best.isUnderstood && best.trouble < (other?.trouble ?? Infinity))
    return best.context;
  const context = best.trouble < troubleOf(plain) ? best.context : plain;
  const line = best.continuations.find(
    (number) => context !== plain || unclear.has(number) || unclear.has(number - 1),
  );
  if (line !== undefined) context.paste.flaws.unshift({ kind: 'wrapped', line });
  return context;
}

function parseText(text: string): ParseResult {
  let context: Context;
  try {
    context = readUnwrapped(text);
  } catch (error) {
    if (error instanceof LimitError) return { ok: false, refusal: error.limit };
    throw error;
  }
  const { paste } = context;
  resolveQdeviceState(paste);
  inferTotalVotes(paste);
  resolveExpectedVotes(paste);
  pairNodes(paste);
  if (paste.nodes.length > LIMITS.nodes) return { ok: false, refusal: 'nodes' };
  if (hasFacts(paste)) return { ok: true, paste };
  if (context.hasBrokenJson) return { ok: false, refusal: 'json' };
  return { ok: false, refusal: context.lines.length > 0 ? 'unrecognised' : 'empty' };
}

/** Whether the user pasted `COLLECT_COMMAND` itself instead of its output. */
function isOnlyCommand(text: string, lines: readonly Line[]): boolean {
  const mark = '==== Quorate: start ====';
  return text.includes(`echo '${mark}'`) && !lines.some((line) => line.text === mark);
}

/** Parses pasted text into facts, or returns the reason for rejecting it. Never throws, and runs in linear time. */
export function parsePaste(text: string): ParseResult {
  if (text.length > LIMITS.bytes) return { ok: false, refusal: 'bytes' };
  const result = parseText(text);
  if (result.ok) return result;
  const lines = linesOf(splitRows(text));
  if (isOnlyCommand(text, lines)) return { ok: false, refusal: 'command' };
  if (result.refusal !== 'unrecognised') return result;
  // If most lines are comments, retry without the `#`, because notes and scripts quote output that way. This is only
  // a fallback: next to real output, a comment is a disabled setting.
  const comments = lines.filter((line) => line.text.startsWith('#')).length;
  if (2 * comments <= lines.length) return result;
  const uncommented = parseText(text.replace(/^[ \t]*#/gm, ''));
  return uncommented.ok ? uncommented : result;
}
