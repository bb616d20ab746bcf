import {
  pauseScrub,
  resilverIfNeeded,
  type ScanRefusal,
  startScrub,
  stopScrub,
} from '#simulator/zfs/scan.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import { forEachPoolWithHistory } from '../openzfs/history.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';
import { selectPools } from '../openzfs/open-pool.ts';
import { actAndWait, type PoolWaitRequest } from './waiting.ts';

const EXCLUSIVE = [
  ['p', 's', '-s and -p'],
  ['p', 'C', '-p and -C'],
  ['s', 'C', '-s and -C'],
  ['e', 'C', '-e and -C'],
] as const;

/** Parses `YYYY-MM-DD [HH:MM]` into Unix seconds. */
function dateOf(call: Invocation, text: string): number {
  const [, year, month, day, hour = '0', minute = '0'] =
    /^\s*(\d{1,4})-(\d{1,2})-(\d{1,2})(?:\s+(\d{1,2}):(\d{1,2}))?/.exec(text) ?? [];
  if (year === undefined) call.usage('Failed to parse the date.');
  return Date.UTC(Number(year), Number(month) - 1, Number(day), Number(hour), Number(minute)) / 1000;
}

function parseScrubOptions(call: Invocation): ParsedArgs {
  let [start, end] = [0, 0];
  const given = call.options({
    S: (text) => {
      start = dateOf(call, text);
    },
    E: (text) => {
      end = dateOf(call, text);
    },
  });
  for (const [one, other, names] of EXCLUSIVE) {
    if (given.has(one) && given.has(other)) {
      call.usage(`invalid option combination: ${names} are mutually exclusive`);
    }
  }
  if ((start !== 0 || end !== 0) && (given.has('p') || given.has('C'))) {
    call.usage('invalid option combination: start/end date is available only with normal scrub');
  }
  if (start !== 0 && end !== 0 && start > end) {
    call.usage('invalid arguments: end date has to be later than start date');
  }
  if (given.has('w') && (given.has('s') || given.has('p'))) {
    call.usage('invalid option combination: -w cannot be used with -p or -s');
  }
  if (given.operands.length === 0 && !given.has('a')) call.usage('missing pool name argument');
  return given;
}

const TEXTS: Readonly<Record<ScanRefusal['rule'], string>> = {
  'scrub.already-running': "currently scrubbing; use 'zpool scrub -s' to cancel scrub",
  'scrub.paused': "scrub is paused; use 'zpool scrub' to resume scrub",
  'scrub.resilver-running': 'currently resilvering',
  'scrub.not-running': 'there is no active scrub',
  'scrub.device-missing': 'one or more devices is currently unavailable',
};

function scrubOne(call: Invocation, given: ParsedArgs, pool: Pool): number {
  const result = given.has('s')
    ? stopScrub(call.ctx, call.host, pool)
    : given.has('p')
      ? pauseScrub(call.ctx, call.host, pool)
      : startScrub(call.ctx, call.host, pool);
  if (result.ok) {
    const isScrubbing = !given.has('s') && !given.has('p');
    if (pool.checkpoint && isScrubbing) {
      call.out(`warning: will not scrub state that belongs to the checkpoint of pool '${pool.name}'\n`);
    }
    return 0;
  }
  // Pausing without a running scrub is not an error (zpool_scan() of libzfs).
  if (given.has('p') && result.refusal.rule === 'scrub.not-running') return 0;
  const act = given.has('s') ? 'cancel scrubbing' : given.has('p') ? 'pause scrubbing' : 'scrub';
  call.err(`cannot ${act} ${pool.name}: ${TEXTS[result.refusal.rule]}`);
  return 1;
}

function scrubAll(call: Invocation): PoolWaitRequest {
  const given = parseScrubOptions(call);
  const exitCode = forEachPoolWithHistory(call, given.operands, (pool) => scrubOne(call, given, pool));
  if (!given.has('w') || exitCode !== 0) return { exitCode, pools: [], activities: [] };
  const { pools } = selectPools(call, given.operands);
  return { exitCode, pools: pools.map(({ guid }) => guid), activities: ['scrub'] };
}

export const scrub: Subcommand = {
  name: 'scrub',
  synopsis: ['scrub [-e | -s | -p | -C | -E | -S] [-w] <-a | <pool> [<pool> ...]>'],
  options: { short: 'aspweCE:S:' },
  before: [
    { version: '2.2', synopsis: ['scrub [-s | -p] [-w] <pool> ...'], options: { short: 'spw' } },
    { version: '2.3', synopsis: ['scrub [-s | -p] [-w] [-e] <pool> ...'], options: { short: 'spwe' } },
    { version: '2.4', synopsis: ['scrub [-e | -s | -p | -C] [-w] <pool> ...'], options: { short: 'spweC' } },
  ],
  operands: ['pool'],
  run: (call) => actAndWait(call, () => scrubAll(call)),
};

function restartResilver(call: Invocation): number {
  const { operands } = call.options();
  if (operands.length === 0) call.usage('missing pool name argument');
  return forEachPoolWithHistory(call, operands, (pool) => {
    resilverIfNeeded(call.ctx, call.host, pool);
    return 0;
  });
}

export const resilver: Subcommand = {
  name: 'resilver',
  synopsis: ['resilver <pool> ...'],
  options: { short: '' },
  operands: ['pool'],
  run: (call) => syncProgram(() => restartResilver(call)),
};
