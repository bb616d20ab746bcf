/** `last`: boots, shutdowns and logins. Debian 13 takes it from wtmpdb, older releases from util-linux. */
import { isVersionAtLeast } from '#simulator/os/version-order.ts';
import { asctimeText, twoDigits, wallTime } from '#simulator/os/wall-clock.ts';
import type { Process, Program } from '../../types.ts';
import { GnuError, syncGnuProgram } from '../core/gnu.ts';
import type { Options } from '../options.ts';
import { bootsOf, type LastEntry, lastEntries } from './last-entries.ts';
import { UNSIMULATED } from './unsimulated-options.ts';
import { wholeWords } from './whole-words.ts';

const SYSTEM_USERS = ['shutdown', 'runlevel'];

/** Formats an entry's duration as ` (00:03)` or, with days, `(2+01:30)`. */
function lengthText(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  const days = Math.floor(minutes / 1440);
  const clock = `${twoDigits(Math.floor(minutes / 60) % 24)}:${twoDigits(minutes % 60)}`;
  return days > 0 ? `(${days}+${clock})` : ` (${clock})`;
}

function entryLine(
  entry: LastEntry,
  stamp: (atMs: number) => string,
  isFull: boolean,
  isWtmpdb: boolean,
): string {
  const { user, terminal, from, sinceMs, untilMs, state } = entry;
  const start = isFull ? stamp(sinceMs) : stamp(sinceMs).slice(0, 16);
  const end = state ?? (isFull ? stamp(untilMs ?? 0) : stamp(untilMs ?? 0).slice(11, 16));
  const dash = !isWtmpdb && state?.startsWith('still') ? ' ' : '-';
  const length = untilMs === undefined ? '' : lengthText(untilMs - sinceMs);
  const who = `${user.padEnd(8)} ${terminal.padEnd(12)} ${from.slice(0, 16).padEnd(16)}`;
  return `${`${who} ${start} ${dash} ${end.padEnd(isFull ? 24 : 5)} ${length}`.trimEnd()}\n`;
}

function list(process: Process, options: Options): number {
  const {
    ctx: { world },
    host,
  } = process;
  const isWtmpdb = isVersionAtLeast(world.os[host]?.packages.systemd ?? '', '257');
  const limit = options.value('limit') ?? '0';
  if (!isWtmpdb && !/^\d+$/.test(limit)) throw new GnuError(`failed to parse number: '${limit}'`);
  const names = options.operands;
  const isNamed = ({ user, terminal }: LastEntry) => {
    // wtmpdb keeps a shutdown in the record of its boot.
    const record = isWtmpdb && user === 'shutdown' ? 'reboot' : user;
    return names.length === 0 || names.includes(record) || names.includes(terminal);
  };
  const entries = lastEntries(world, host, isWtmpdb).filter(
    (entry) => isNamed(entry) && (options.has('system') || !SYSTEM_USERS.includes(entry.user)),
  );
  const stamp = (atMs: number) => asctimeText(wallTime(world, host, atMs));
  let left = Number.parseInt(limit, 10) || Number.POSITIVE_INFINITY;
  for (const entry of entries) {
    const isCounted = !(isWtmpdb && entry.user === 'shutdown');
    if (isCounted && left-- <= 0) break;
    process.out(entryLine(entry, stamp, options.has('fulltimes'), isWtmpdb));
  }
  process.out(`\n${isWtmpdb ? 'wtmpdb' : 'wtmp'} begins ${stamp(bootsOf(world, host)[0]?.sinceMs ?? 0)}\n`);
  return 0;
}

const program = syncGnuProgram(
  {
    name: 'last',
    missing: UNSIMULATED.last,
    synopsis: '[options] [username...] [tty...]',
    summary: {
      de: 'letzte Starts, Abstürze und Anmeldungen auflisten',
      en: 'list recent boots, crashes and logins',
    },
    options: ['-F/--fulltimes', '-n/--limit=', '-x/--system'],
    complete: () => wholeWords(['reboot', 'root']),
  },
  list,
);

export const last: Program = {
  ...program,
  run: (process) => {
    // `-5` is short for `-n 5`.
    const args = process.args.map((word) => word.replace(/^-([Fx]*)(\d+)$/, '-$1n$2'));
    return program.run({ ...process, args });
  },
};
