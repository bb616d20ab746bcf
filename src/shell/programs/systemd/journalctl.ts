/** `journalctl`: a host's journal, rendered from the simulation's events. */

import { type JournalLine, journalOf } from '#simulator/journal.ts';
import { systemdTimestamp, wallTime } from '#simulator/os/wall-clock.ts';
import { nextWarningMs } from '#simulator/storage/status-daemon.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { wholeWords } from '../system/whole-words.ts';
import { bootId, matchesJournalFilter } from './journal-select.ts';
import { formatEntry } from './journal-text.ts';
import { type JournalArguments, parseJournalArguments } from './journalctl-arguments.ts';
import { allUnits } from './unit-view.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** State of `-f`: the number of World events processed and when, and the filters as resolved at the start. */
    journalctl: {
      seen: number;
      seenAtMs: number;
      readonly boot: number | null;
      readonly sinceMs: number | null;
      readonly untilMs: number | null;
    };
  }
}

const USAGE = `journalctl [OPTIONS...] [MATCHES...]

Query the journal.

Options:
  -u --unit=UNIT             Show only entries of this unit
  -t --identifier=STRING     Show only entries of this program
  -p --priority=RANGE        Show only entries of this priority or higher
  -g --grep=PATTERN          Show only entries that match the pattern
  -b --boot[=ID]             Show only entries of the current or given boot
     --list-boots            List the recorded boots
  -k --dmesg                 Show kernel messages of the current boot
  -S --since=DATE            Show only entries from this time on
  -U --until=DATE            Show only entries up to this time
  -n --lines[=[+]N]          Show the last N entries, or the first N with +
  -r --reverse               Show the newest entry first
  -f --follow                Keep printing new entries as they arrive
  -o --output=STRING         Set the format, such as short-iso, cat or json
  -q --quiet                 Omit informational notes
     --no-pager              Print everything without a pager
`;

function wantedEntries(
  process: Process,
  call: JournalArguments,
  fromEvent: number,
  afterMs?: number,
): readonly JournalLine[] {
  const { ctx, host } = process;
  return journalOf(ctx.world, host, fromEvent, afterMs).filter((entry) =>
    matchesJournalFilter(call.filter, entry),
  );
}

/** Prints entries, with a separator line between boots. */
function print(process: Process, call: JournalArguments, entries: readonly JournalLine[]): void {
  let boot = entries[0]?.boot;
  for (const entry of entries) {
    if (entry.boot !== boot && call.format !== 'json' && !call.isQuiet) {
      process.out(`-- Boot ${bootId(process.host, entry.boot)} --\n`);
    }
    boot = entry.boot;
    process.out(formatEntry(process.ctx.world, process.host, entry, call.format));
  }
}

function show(process: Process, call: JournalArguments): void {
  const all = wantedEntries(process, call, 0);
  const { lines } = call;
  const some =
    lines === undefined ? all : call.isFromStart ? all.slice(0, lines) : lines === 0 ? [] : all.slice(-lines);
  if (all.length === 0 && !call.isQuiet && !call.follows) process.out('-- No entries --\n');
  print(process, call, call.isReversed ? [...some].reverse() : some);
}

function listBoots(process: Process): number {
  const { world } = process.ctx;
  const rows = new Map<number, { first: number; last: number }>();
  for (const entry of journalOf(world, process.host, 0)) {
    const row = rows.get(entry.boot);
    rows.set(entry.boot, { first: row?.first ?? entry.atMs, last: entry.atMs });
  }
  const present = Math.max(...rows.keys());
  process.out(`IDX BOOT ID                          FIRST ENTRY                 LAST ENTRY\n`);
  for (const [boot, { first, last }] of rows) {
    const [from, to] = [first, last].map((atMs) => systemdTimestamp(wallTime(world, process.host, atMs)));
    process.out(`${String(boot - present).padStart(3)} ${bootId(process.host, boot)} ${from} ${to}\n`);
  }
  return 0;
}

function initialFollowState(process: Process, { filter }: JournalArguments): ProgramStateOf<'journalctl'> {
  return {
    kind: 'journalctl',
    seen: process.ctx.world.events.length,
    seenAtMs: process.ctx.nowMs,
    boot: filter.boot ?? null,
    sinceMs: filter.sinceMs ?? null,
    untilMs: filter.untilMs ?? null,
  };
}

/** Prints the existing entries, then each new one as it is written. */
function* follow(process: Process, given: JournalArguments): ProgramRun {
  const { world } = process.ctx;
  if (!process.savedState('journalctl')) show(process, given);
  const memory = process.ensureState('journalctl', () => initialFollowState(process, given));
  const boot = memory.boot ?? undefined;
  const sinceMs = memory.sinceMs ?? undefined;
  const untilMs = memory.untilMs ?? undefined;
  const call = { ...given, filter: { ...given.filter, boot, sinceMs, untilMs } };
  for (;;) {
    const ms = nextWarningMs(world, process.host);
    yield ms === undefined ? { for: 'event' } : { for: 'event', ms };
    print(process, call, wantedEntries(process, call, memory.seen, memory.seenAtMs));
    memory.seen = world.events.length;
    memory.seenAtMs = process.ctx.nowMs;
  }
}

export const journalctl: Program = {
  name: 'journalctl',
  summary: { de: 'das Systemprotokoll zeigen', en: 'show the system log' },
  *run(process) {
    const call = parseJournalArguments(process);
    if (typeof call === 'string') {
      process.err(`${call}\n`);
      return 1;
    }
    if (call.wantsHelp) {
      process.out(USAGE);
      return 0;
    }
    if (call.listsBoots) return listBoots(process);
    if (call.follows) return yield* follow(process, call);
    show(process, call);
    return 0;
  },
  complete: (process, words) => {
    const isUnit = /^-[a-z]*u$|^--unit$/.test(words.at(-2) ?? '');
    const options = [
      '-u',
      '-f',
      '-n',
      '-b',
      '-p',
      '-k',
      '-r',
      '--since',
      '--until',
      '--no-pager',
      '--list-boots',
    ];
    const choices = isUnit ? allUnits(process.ctx.world, process.host).map((view) => view.id) : options;
    return wholeWords(choices);
  },
};
